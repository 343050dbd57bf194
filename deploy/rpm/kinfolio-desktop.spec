# scripts/package sets `package_version`, and `tree`, the folder with the finished files.
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
# ONNX Runtime is there for Kinfolio alone.
%global __provides_exclude_from ^/usr/lib/kinfolio/

Name: kinfolio-desktop
Version: %{package_version}
Release: 1
Summary: Photo organiser for families with several PCs
License: MIT OR Apache-2.0
Requires: ca-certificates
Recommends: /usr/bin/ffmpeg
Recommends: libayatana-appindicator3.so.1()(64bit)
Recommends: xdg-utils

%description
Every PC gets the same library, with all photos, tags, dates and places.
There is no server and no account. This package has the app and the
kinfolio command.

%install
mkdir -p %{buildroot}/usr
cp -a "%{tree}/." %{buildroot}/usr

%files
/usr/bin/*
/usr/lib/kinfolio
/usr/share/applications/*
/usr/share/bash-completion/completions/*
/usr/share/fish/vendor_completions.d/*
/usr/share/icons/hicolor/*/apps/*
/usr/share/man/man1/*
/usr/share/zsh/site-functions/*
%license /usr/share/doc/kinfolio-desktop
