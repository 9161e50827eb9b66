# SPDX-License-Identifier: Apache-2.0
# Container images. Only the program `muster` links this; the library and the daemon do not.
has_images = false
if not has_supervisor or not real_dep.found()
  subdir_done()
endif
archive_dep = dependency('libarchive', version: '>=3.6', required: get_option('images'))
crypto_dep = dependency('libcrypto', required: get_option('images'))
has_images = archive_dep.found() and crypto_dep.found()
images_lib = static_library('muster-images', 'image_config.c',
  has_images ? files(
    'image_archive.c',
    'image_cache.c',
    'image_engine.c',
    'image_manifest.c',
    'image_tree.c',
  ) : files('image_unavailable.c'),
  dependencies: [real_dep, jansson_dep, xxhash_dep, archive_dep, crypto_dep])
images_dep = declare_dependency(link_with: images_lib, dependencies: [real_dep, jansson_dep])
