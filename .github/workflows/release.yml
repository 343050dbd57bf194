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
      - run: cargo install --locked cargo-audit
      - run: cargo audit
      - run: npm --prefix ui audit --audit-level=high

  linux:
    # The packages run on systems whose C library is at least as new as this one's.
    runs-on: ubuntu-22.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: grep -x "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: make package
        env:
          DOWNLOAD: "1"
          # The AppImage tools then need no FUSE.
          APPIMAGE_EXTRACT_AND_RUN: "1"
      - uses: actions/upload-artifact@v4
        with:
          name: linux
          path: target/package/kinfolio*
          if-no-files-found: error

  other:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: macos, runner: macos-14, bundle: dmg, suffix: "", optional: false }
          # Nobody has run Kinfolio on Windows yet, so a failure there does not hold up a release.
          - { name: windows, runner: windows-2022, bundle: nsis, suffix: .exe, optional: true }
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ matrix.optional }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Install the assembler for libjpeg-turbo
        if: runner.os == 'Windows'
        run: |
          choco install nasm --yes --no-progress
          printf '%s\n' 'C:\Program Files\NASM' >>"$GITHUB_PATH"
      - run: npm --prefix ui ci --no-audit --no-fund
      - run: cargo build --release --locked -p kinfolio-desktop -p kinfolio-cli
      - run: scripts/bundle ${{ matrix.bundle }}
      - name: Collect the installer and the command
        env:
          PLATFORM: ${{ matrix.name }}
          BUNDLE: ${{ matrix.bundle }}
          SUFFIX: ${{ matrix.suffix }}
        run: |
          version=$(target/release/kinfolio --version | cut -d' ' -f2)
          name=kinfolio-server-$version-$PLATFORM-$(uname -m)
          mkdir -p target/package "target/$name"
          cp "target/release/kinfolio$SUFFIX" LICENSE-* target/THIRD-PARTY-LICENCES "target/$name"
          tar -C target -czf "target/package/$name.tar.gz" "$name"
          cp "target/release/bundle/$BUNDLE"/*"${SUFFIX:-.dmg}" target/package
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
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
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- [Kk]infolio* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Kinfolio $GITHUB_REF_NAME" ./*
