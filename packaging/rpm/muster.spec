# SPDX-License-Identifier: Apache-2.0
# For Fedora. docs/reference/installation.md says how the archive is made.
Name:           muster
Version:        0.11.0
Release:        1%{?dist}
Summary:        Simulator that tests software which must have one leader
License:        Apache-2.0
Source0:        %{name}-%{version}.tar.gz

BuildRequires:  gcc >= 16
BuildRequires:  meson >= 1.0.0
BuildRequires:  python3
BuildRequires:  /usr/bin/esbuild
BuildRequires:  systemd-rpm-macros
BuildRequires:  compat-lua-devel
BuildRequires:  pkgconfig(hiredis)
BuildRequires:  pkgconfig(jansson)
BuildRequires:  pkgconfig(libarchive)
BuildRequires:  pkgconfig(libdw)
BuildRequires:  pkgconfig(libnghttp2)
BuildRequires:  pkgconfig(libcurl)
BuildRequires:  pkgconfig(libmicrohttpd) >= 0.9.75
BuildRequires:  pkgconfig(libuv) >= 1.44
BuildRequires:  pkgconfig(libxxhash)
BuildRequires:  pkgconfig(openssl)
BuildRequires:  pkgconfig(sqlite3)
BuildRequires:  pkgconfig(yaml-0.1)
BuildRequires:  pkgconfig(zlib)

%description
muster runs a leader election, a lock or a replicated state machine in a
simulated world of crashes, partitions and clocks that jump. Scenarios are YAML
files, a fuzzer looks for more, and every run can be repeated bit for bit.

%package -n musterd
Summary:        Daemon that elects a leader and runs recovery actions
Requires(pre):  shadow-utils

%description -n musterd
musterd is one member of a cluster that elects a leader by way of Redis. It runs
the same code that the simulator muster tests.

%package libs
Summary:        Shared library of the simulator muster

%description libs
A program that links this library puts its own state machine into muster's
simulated world.

%package devel
Summary:        Headers of the simulator muster
Requires:       %{name}-libs%{?_isa} = %{version}-%{release}
Provides:       %{name}-static = %{version}-%{release}

%description devel
The headers and the static library of muster, and its files for pkg-config and
CMake.

%package -n musterd-libs
Summary:        Shared library of the daemon musterd

%description -n musterd-libs
A program that loads this library is a member of the cluster itself. It serves
bindings for other languages, such as Python.

%package -n musterd-devel
Summary:        Static library of the daemon musterd
Requires:       %{name}-devel%{?_isa} = %{version}-%{release}
Requires:       musterd%{?_isa} = %{version}-%{release}
Provides:       musterd-static = %{version}-%{release}

%description -n musterd-devel
A program that links this library embeds a member of the cluster, or is
musterd with its own recovery policy, orchestrator or coordinator.

%prep
%autosetup

%build
%meson -Dlive=enabled -Dtests=false -Dbundle_zlib=disabled -Dfuzz=disabled
%meson_build

%install
%meson_install
rm %{buildroot}%{_datadir}/doc/muster/LICENSE

%check
%{buildroot}%{_bindir}/muster run scenarios/lease --seeds 1..2 --quiet

%pre -n musterd
getent passwd muster >/dev/null ||
    useradd --system --user-group --home-dir /var/lib/muster --shell /sbin/nologin muster

%post -n musterd
%systemd_post musterd.service
# After an upgrade, tell the operator now what would stop the next start.
if [ "$1" -gt 1 ] && [ -e /etc/muster/musterd.yaml ] && [ -d /run/systemd/system ]; then
    systemd-run --quiet --wait --pipe --collect --uid=muster \
        --property=EnvironmentFile=-/etc/default/musterd \
        timeout 60 %{_bindir}/musterd --config /etc/muster/musterd.yaml --check </dev/null ||
        echo "musterd: fix /etc/muster/musterd.yaml as shown above before musterd restarts" >&2
fi

%preun -n musterd
%systemd_preun musterd.service

# An upgrade restarts nothing: a cluster is restarted one member after the other.
%postun -n musterd
%systemd_postun musterd.service

%files
%license LICENSE
%doc %{_datadir}/doc/muster
%{_bindir}/muster
%{_datadir}/muster
%{_datadir}/bash-completion/completions/muster
%{_datadir}/fish/vendor_completions.d/muster.fish
%{_datadir}/zsh/site-functions/_muster
%{_mandir}/man1/muster.1*

%files -n musterd
%license LICENSE
%doc packaging/one-machine.yaml
%config(noreplace) %{_sysconfdir}/logrotate.d/muster
%{_bindir}/muster?*
%{_prefix}/lib/systemd/system/musterd.service
%{_prefix}/lib/sysusers.d/muster.conf
%{_prefix}/lib/tmpfiles.d/muster.conf
%{_mandir}/man1/muster[!.]*
%{_mandir}/man8/muster*

%files libs
%license LICENSE
%{_libdir}/libmuster.so.0.11*

%files devel
%{_includedir}/muster
%{_libdir}/cmake/muster
%{_libdir}/libmuster.a
%{_libdir}/libmuster.so
%{_libdir}/pkgconfig/muster.pc

%files -n musterd-libs
%license LICENSE
%{_libdir}/libmusterd.so.0.11

%files -n musterd-devel
%{_libdir}/libmusterd.a
%{_libdir}/pkgconfig/musterd.pc

%changelog
* Sat Jan 09 2027 muster maintainers <maintainers@muster.invalid> - 0.11.0-1
- See CHANGELOG.md for what has changed.

* Tue Jan 05 2027 muster maintainers <maintainers@muster.invalid> - 0.10.0-1
- See CHANGELOG.md for what has changed.

* Mon Jan 04 2027 muster maintainers <maintainers@muster.invalid> - 0.9.0-1
- See CHANGELOG.md for what has changed.

* Sat Jan 02 2027 muster maintainers <maintainers@muster.invalid> - 0.8.0-1
- See CHANGELOG.md for what has changed.

* Fri Jan 01 2027 muster maintainers <maintainers@muster.invalid> - 0.7.0-1
- See CHANGELOG.md for what has changed.

* Thu Dec 31 2026 muster maintainers <maintainers@muster.invalid> - 0.6.0-1
- See CHANGELOG.md for what has changed.

* Tue Dec 29 2026 muster maintainers <maintainers@muster.invalid> - 0.5.0-1
- See CHANGELOG.md for what has changed.

* Mon Dec 28 2026 muster maintainers <maintainers@muster.invalid> - 0.4.0-1
- See CHANGELOG.md for what has changed.

* Fri Dec 25 2026 muster maintainers <maintainers@muster.invalid> - 0.2.0-1
- See CHANGELOG.md for what has changed.
