# Builds the packages of all platforms. For a tag, it also drafts a release with them.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  RUSTUP_TOOLCHAIN: "1.95"

jobs:
  advisories:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - run: cargo install --locked cargo-audit@0.23.0
      - run: cargo audit
      - run: npm --prefix ui audit --audit-level=high

  linux:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux, runner: ubuntu-24.04, page_bits: 12 }
          - { name: linux-arm, runner: ubuntu-24.04-arm, page_bits: 16 }
    runs-on: ${{ matrix.runner }}
    container:
      # The packages run on systems whose C library is at least as new as that of Debian 12.
      image: rust:1.95-bookworm
      # buildah mounts file systems for the image of the server.
      options: --privileged
    env:
      # jemalloc refuses pages that are larger than it was built for.
      JEMALLOC_SYS_WITH_LG_PAGE: ${{ matrix.page_bits }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      # In a container, `github.workspace` is the path on the host.
      - run: echo "CARGO_TARGET_DIR=$PWD/target" >>"$GITHUB_ENV"
      - run: git config --global --add safe.directory "$PWD"
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: grep -x "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: make package
        env:
          DOWNLOAD: "1"
          # The AppImage tools then need no FUSE.
          APPIMAGE_EXTRACT_AND_RUN: "1"
      - run: apt-get install -qy xvfb xauth dbus libimage-exiftool-perl
      - run: xvfb-run dbus-run-session scripts/testing/start-window target/release
      - name: Run the doctor from the server's package
        run: |
          dpkg-deb --extract target/package/kinfolio-server_*.deb target/unpacked
          target/unpacked/usr/bin/kinfolio doctor
      - run: cargo install --locked --debug cargo-nextest@0.9.143
      - run: scripts/testing/portable-tests
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.name }}
          path: target/package/kinfolio*
          if-no-files-found: error

  bundled:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - run: scripts/packaging/bundled windows && scripts/packaging/bundled macos
      - uses: actions/upload-artifact@v4
        with:
          name: bundled
          path: target/bundled

  other:
    name: ${{ matrix.name }}
    needs: bundled
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: macos, runner: macos-15, suffix: "" }
          - { name: windows, runner: windows-2022, suffix: .exe }
    runs-on: ${{ matrix.runner }}
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.autocrlf false && git config --global core.longpaths true
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: actions/download-artifact@v4
        with:
          name: bundled
          path: target/bundled
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Install NSIS, and the assembler for libjpeg-turbo
        if: runner.os == 'Windows'
        run: |
          choco install nasm nsis --yes --no-progress
          printf '%s\n' 'C:\Program Files\NASM' 'C:\Program Files (x86)\NSIS' >>"$GITHUB_PATH"
      - run: npm --prefix ui ci --no-audit --no-fund
      - run: cargo build --release --locked -p kinfolio-desktop -p kinfolio-cli
      - run: mkdir -p target/package

      - name: Build and sign the installer, install it and start the window
        if: runner.os == 'Windows'
        env:
          WINDOWS_SIGN_COMMAND: ${{ secrets.WINDOWS_SIGN_COMMAND }}
        run: |
          # A new Windows lacks the C++ runtime, which the programs and ONNX Runtime need.
          runtimes=('/c/Program Files/Microsoft Visual Studio'/*/*/VC/Redist/MSVC/*/x64/Microsoft.VC143.CRT)
          cp "${runtimes[-1]}"/*.dll target/release
          scripts/packaging/windows-installer target/release x86_64-pc-windows-msvc
          installer=(target/package-windows/*.exe)
          cp "${installer[0]}" target/package
          "${installer[0]}" //S
          scripts/testing/start-window "$LOCALAPPDATA/Programs/Kinfolio"
          "$LOCALAPPDATA/Programs/Kinfolio/kinfolio" doctor

      - name: Build and sign the app, and start its window
        if: runner.os == 'macOS'
        env:
          CERTIFICATE: ${{ secrets.APPLE_CERTIFICATE }}
          PASSWORD: ${{ secrets.APPLE_CERTIFICATE_PASSWORD }}
          APPLE_SIGNING_IDENTITY: ${{ secrets.APPLE_SIGNING_IDENTITY || '-' }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_PASSWORD: ${{ secrets.APPLE_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
        run: |
          if [ -n "$CERTIFICATE" ]; then
            base64 -d <<<"$CERTIFICATE" >"$RUNNER_TEMP/key.p12"
            security create-keychain -p "$PASSWORD" signing.keychain
            security list-keychains -d user -s signing.keychain
            security set-keychain-settings signing.keychain
            security import "$RUNNER_TEMP/key.p12" -k signing.keychain -P "$PASSWORD" -T /usr/bin/codesign
            security set-key-partition-list -S apple-tool:,apple: -s -k "$PASSWORD" signing.keychain
          fi
          # The bundler would try to notarise with empty values.
          [ -n "$APPLE_ID" ] || unset APPLE_ID APPLE_PASSWORD APPLE_TEAM_ID
          scripts/packaging/bundle app,dmg
          cp target/release/bundle/dmg/*.dmg target/package
          scripts/testing/start-window target/release/bundle/macos/Kinfolio.app/Contents/MacOS
          target/release/bundle/macos/Kinfolio.app/Contents/MacOS/kinfolio doctor

      - run: cargo install --locked --debug cargo-nextest@0.9.143
      - run: PATH=$PWD/target/bundled/${{ matrix.name }}:$PATH scripts/testing/portable-tests
      - name: Pack the command
        env:
          WINDOWS_SIGN_COMMAND: ${{ runner.os == 'Windows' && secrets.WINDOWS_SIGN_COMMAND || '' }}
        run: |
          version=$(target/release/kinfolio --version | cut -d' ' -f2)
          name=kinfolio-server-$version-${{ matrix.name }}-$(uname -m)
          cp -R target/bundled/${{ matrix.name }} "target/$name"
          cp target/release/kinfolio${{ matrix.suffix }} LICENSE-* "target/$name"
          [ "$RUNNER_OS" != Windows ] || cp target/release/*.dll "target/$name"
          [ -z "$WINDOWS_SIGN_COMMAND" ] || scripts/packaging/sign-windows "target/$name"/*.exe
          node scripts/packaging/licences.mjs >"target/$name/THIRD-PARTY-LICENCES"
          tar -C target -czf "target/package/$name.tar.gz" "$name"
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.name }}
          path: target/package/*
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: [advisories, linux, other]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: packages-*
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- [Kk]infolio* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Kinfolio $GITHUB_REF_NAME" ./*
