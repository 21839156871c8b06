# Builds the packages of all three systems. Other machines then install each package, start a lab and kill a host.
# For the tag of a version, it also makes the release.
name: installers
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  package:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, windows-2022, macos-15, macos-15-intel]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: What packaging needs
        if: runner.os == 'Linux'
        run: sudo apt-get update -qq && sudo apt-get install -y -qq xvfb libgtk-3-0 fakeroot rpm
      - name: What packaging needs on Windows
        if: runner.os == 'Windows'
        run: |
          dotnet tool install --global wix --version 5.0.2
          wix extension add --global WixToolset.UI.wixext/5.0.2
          wix extension add --global WixToolset.Util.wixext/5.0.2
      - run: mvn -B -ntp -Pinstaller package
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.system }}
          path: |
            installer/target/packages/*.deb
            installer/target/packages/*.rpm
            installer/target/packages/*.msi
            installer/target/packages/*.dmg
            installer/target/packages/*.zip
            installer/target/packages/SHA256SUMS
          if-no-files-found: error
  install:
    needs: package
    # one system that fails to build must not hide what the others do
    if: ${{ !cancelled() }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {type: deb, system: ubuntu-24.04, container: "debian:12"}
          - {type: rpm, system: ubuntu-24.04, container: "fedora:latest"}
          - {type: msi, system: windows-2022}
          - {type: dmg, system: macos-15}
          - {type: dmg, system: macos-15-intel}
    runs-on: ${{ matrix.system }}
    container: ${{ matrix.container }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: packages-${{ matrix.system }}
          path: packages
      - if: matrix.type == 'deb'
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq ./packages/*.deb
          src-test/installed clusterarium
      - if: matrix.type == 'rpm'
        run: |
          dnf install -y ./packages/*.rpm
          src-test/installed clusterarium
      - name: Install the msi, and take the user's new PATH
        if: matrix.type == 'msi'
        shell: pwsh
        run: |
          $msi = (Get-Item packages/*.msi).FullName
          $result = Start-Process msiexec -ArgumentList '/i', "`"$msi`"", '/qn' -Wait -PassThru
          if ($result.ExitCode -ne 0) { throw "msiexec ended with $($result.ExitCode)" }
          [Environment]::GetEnvironmentVariable('Path', 'User') -split ';' -like '*\Clusterarium\bin' | Add-Content $env:GITHUB_PATH
      - if: matrix.type == 'msi'
        run: |
          src-test/installed cmd //c clusterarium
          src-test/installed powershell -NoProfile -Command clusterarium
      - if: matrix.type == 'dmg'
        run: |
          ditto -x -k packages/*.zip unpacked
          codesign --verify --deep --strict unpacked/Clusterarium.app
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/dmg" packages/*.dmg
          ditto "$RUNNER_TEMP/dmg/Clusterarium.app" /Applications/Clusterarium.app
          codesign --verify --deep --strict /Applications/Clusterarium.app
          PATH=$PATH:/Applications/Clusterarium.app/Contents/Resources/bin src-test/installed clusterarium
  release:
    needs: [package, install]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
      - name: Where they were built, and from which commit
        if: ${{ !github.event.repository.private }} # GitHub attests only for public repositories
        uses: actions/attest-build-provenance@v4
        with:
          subject-path: "packages-*/*.*"
      - name: One list of checksums
        run: cat packages-*/SHA256SUMS > SHA256SUMS
      - name: Manifests for Scoop and Homebrew
        run: java installer/src/main/java/org/clusterarium/installer/PackageManagers.java SHA256SUMS "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$GITHUB_REF_NAME" .
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" SHA256SUMS clusterarium.json clusterarium.rb packages-*/*.deb packages-*/*.rpm packages-*/*.msi packages-*/*.dmg packages-*/*.zip
        env:
          GH_TOKEN: ${{ github.token }}
