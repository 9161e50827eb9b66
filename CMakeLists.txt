# SPDX-License-Identifier: Apache-2.0
# For CMake projects that take muster in by FetchContent or add_subdirectory. meson does the build;
# this file gives it the targets muster::muster (libmuster.a) and muster::program. Where the
# daemon's dependencies exist, it adds muster::daemon (libmusterd.a) and muster::guard.
cmake_minimum_required(VERSION 4.4)
project(muster LANGUAGES C)

set(MUSTER_MESON_OPTIONS "-Doptimization=2;-Ddebug=false" CACHE STRING
  "Options of `meson setup` for muster, such as --cross-file=FILE")

find_program(MUSTER_MESON meson REQUIRED)
find_program(MUSTER_NINJA NAMES ninja ninja-build samu REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(muster_needs REQUIRED IMPORTED_TARGET GLOBAL yaml-0.1 jansson zlib)
pkg_search_module(muster_lua REQUIRED IMPORTED_TARGET GLOBAL lua5.1 lua-5.1 lua51)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  pkg_check_modules(musterd_needs IMPORTED_TARGET GLOBAL yaml-0.1 jansson libuv>=1.44 hiredis
    sqlite3 openssl>=3.0 libmicrohttpd>=0.9.75 libcurl>=7.88)
endif()

set(folder "${CMAKE_CURRENT_BINARY_DIR}/meson")
if(EXISTS "${folder}/build.ninja")
  set(again --reconfigure)
else()
  set(again "")
endif()
if(CMAKE_CROSSCOMPILING)
  set(compiler "") # the cross file names it
else()
  list(JOIN CMAKE_C_COMPILER_LAUNCHER " " launcher)
  string(STRIP "${launcher} \"${CMAKE_C_COMPILER}\"" compiler)
  set(compiler "CC=${compiler}")
endif()
execute_process(
  COMMAND "${CMAKE_COMMAND}" -E env ${compiler}
    "${MUSTER_MESON}" setup ${again} "${folder}" "${CMAKE_CURRENT_SOURCE_DIR}"
    -Dtests=false -Dlive=auto -Dbundle_zlib=disabled ${MUSTER_MESON_OPTIONS}
  RESULT_VARIABLE status OUTPUT_VARIABLE log ERROR_VARIABLE log)
if(NOT status EQUAL 0)
  message(FATAL_ERROR "meson cannot configure muster:\n${log}")
endif()

add_custom_target(muster_build ALL
  COMMAND "${MUSTER_NINJA}" -C "${folder}" tools/libmuster.a tools/muster
  BYPRODUCTS "${folder}/tools/libmuster.a" "${folder}/tools/muster"
  COMMENT "Building muster" USES_TERMINAL VERBATIM)

add_library(muster::muster STATIC IMPORTED GLOBAL)
set_target_properties(muster::muster PROPERTIES
  IMPORTED_LOCATION "${folder}/tools/libmuster.a"
  INTERFACE_INCLUDE_DIRECTORIES "${CMAKE_CURRENT_SOURCE_DIR}"
  INTERFACE_LINK_LIBRARIES "PkgConfig::muster_needs;PkgConfig::muster_lua;m")
add_dependencies(muster::muster muster_build)

add_executable(muster::program IMPORTED GLOBAL)
set_target_properties(muster::program PROPERTIES IMPORTED_LOCATION "${folder}/tools/muster")
add_dependencies(muster::program muster_build)

if(musterd_needs_FOUND)
  # Built only for a project that uses it, and never while another ninja runs in that directory.
  add_custom_target(musterd_build
    COMMAND "${MUSTER_NINJA}" -C "${folder}" tools/libmusterd.a tools/muster-guard
    BYPRODUCTS "${folder}/tools/libmusterd.a" "${folder}/tools/muster-guard"
    COMMENT "Building musterd" USES_TERMINAL VERBATIM)
  add_dependencies(musterd_build muster_build)

  add_library(muster::daemon STATIC IMPORTED GLOBAL)
  set_target_properties(muster::daemon PROPERTIES
    IMPORTED_LOCATION "${folder}/tools/libmusterd.a"
    INTERFACE_INCLUDE_DIRECTORIES "${CMAKE_CURRENT_SOURCE_DIR}"
    INTERFACE_LINK_LIBRARIES "PkgConfig::musterd_needs;m;-pthread")
  add_dependencies(muster::daemon musterd_build)

  add_executable(muster::guard IMPORTED GLOBAL)
  set_target_properties(muster::guard PROPERTIES IMPORTED_LOCATION "${folder}/tools/muster-guard")
  add_dependencies(muster::guard musterd_build)
endif()
