# The .rpm: the image as it is, and links into it for the command, the menu entry and the kinds of files.
Name: APPLICATION_PACKAGE
Version: APPLICATION_VERSION
Release: APPLICATION_RELEASE
Summary: APPLICATION_SUMMARY
License: APPLICATION_LICENSE_TYPE
Vendor: APPLICATION_VENDOR
Autoprov: 0
Autoreq: 0
Requires: PACKAGE_CUSTOM_DEPENDENCIES

%define __jar_repack %{nil}
%define _build_id_links none
%define program APPLICATION_DIRECTORY
%define icons /usr/share/icons/hicolor/128x128/mimetypes
%define bash /usr/share/bash-completion/completions
%define zsh /usr/share/zsh/site-functions
%define fish /usr/share/fish/vendor_completions.d
%global __os_install_post %{nil}

%description
APPLICATION_DESCRIPTION

%install
rm -rf %{buildroot}
install -d %{buildroot}%{program} %{buildroot}/usr/bin %{buildroot}/usr/share/applications %{buildroot}/usr/share/mime/packages \
    %{buildroot}%{icons} %{buildroot}/usr/share/doc %{buildroot}/usr/share/man/man1 \
    %{buildroot}/usr/lib/systemd/system %{buildroot}%{bash} %{buildroot}%{zsh} %{buildroot}%{fish}
cp -r %{_sourcedir}%{program}/. %{buildroot}%{program}
ln -s %{program}/bin/clusterarium %{buildroot}/usr/bin/clusterarium
ln -s %{program}/lib/app/legal %{buildroot}/usr/share/doc/clusterarium
ln -s %{program}/lib/clusterarium-clusterarium.desktop %{buildroot}/usr/share/applications/clusterarium.desktop
ln -s %{program}/lib/clusterarium-clusterarium-MimeInfo.xml %{buildroot}/usr/share/mime/packages/clusterarium.xml
ln -s %{program}/lib/app/share/completion/clusterarium %{buildroot}%{bash}/clusterarium
ln -s %{program}/lib/app/share/completion/_clusterarium %{buildroot}%{zsh}/_clusterarium
ln -s %{program}/lib/app/share/completion/clusterarium.fish %{buildroot}%{fish}/clusterarium.fish
ln -s %{program}/lib/app/share/systemd/clusterarium-watch.service %{buildroot}/usr/lib/systemd/system
for page in %{buildroot}%{program}/lib/app/share/man/man1/*.1; do
    ln -s "%{program}/lib/app/share/man/man1/${page##*/}" %{buildroot}/usr/share/man/man1
done
for kind in recording plan; do
    ln -s %{program}/lib/application-x-clusterarium-$kind.png %{buildroot}%{icons}
done

%files
%{program}
/usr/bin/clusterarium
/usr/share/doc/clusterarium
/usr/share/applications/clusterarium.desktop
/usr/share/mime/packages/clusterarium.xml
%{icons}/*
/usr/lib/systemd/system/clusterarium-watch.service
/usr/share/man/man1/clusterarium*.1
%{bash}/clusterarium
%{zsh}/_clusterarium
%{fish}/clusterarium.fish
