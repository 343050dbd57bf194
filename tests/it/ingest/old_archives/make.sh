#!/usr/bin/env bash
# The functions with which table.toml makes its files in the current folder.

CASES=$(dirname "${BASH_SOURCE[0]}")/../cases
PLAIN=$PWD/../plain.jpg
export CASES NOON="-Make=Maker -Model=Camera -DateTimeOriginal=2018:06:02T12:00:00"

# tag PATH ARGUMENT...: writes metadata with exiftool.
tag() { [ $# = 1 ] || exiftool -q -q -m -overwrite_original "${@:2}" "$1"; }

# text PATH CONTENT, which may have escapes.
text() { mkdir -p "$(dirname "$1")" && printf '%b' "$2" >"$1"; }

# photo PATH ARGUMENT...: a JPEG that differs from all others.
photo() {
    text "$1" ''
    [ -e "$PLAIN" ] || draw "$PLAIN"
    # The comment has a hash of the path.
    { printf '\xff\xd8\xff\xfe\x00\x46' && sha256sum <<<"$PWD/$1" && tail -c +3 "$PLAIN"; } >"$1"
    tag "$@"
}

# draw PATH OPTION...: a picture or video from ffmpeg, in a colour of its own.
draw() {
    text "$1" ''
    ffmpeg -v error -y -f lavfi -i "color=0x$(sha256sum <<<"$PWD/$1" | head -c 6):s=64x48:d=0.04" "${@:2}" "$1"
}

# raw PATH ARGUMENT...: a DNG whose preview is a JPEG, or of the type in PREVIEW.
raw() {
    local preview=preview-$RANDOM.${PREVIEW:-jpg}
    draw "$preview"
    python3 - "$preview" >"$1" <<'END'
import struct, sys
data = open(sys.argv[1], "rb").read()
tags = {254: 1, 256: 64, 257: 48, 259: 7 if data[1] == 0xD8 else 52546, 262: 6, 273: 110, 279: len(data), 50706: 0x0701}
entries = b"".join(struct.pack("<HHII", tag, 4, 1, value) for tag, value in tags.items())
sys.stdout.buffer.write(b"II*\0\x08\0\0\0\x08\0" + entries + bytes(4) + data)
END
    rm "$preview"
    tag "$@"
}

# pack ARCHIVE OPTION-OR-PATH...: moves files into a ZIP file.
pack() { LC_ALL=C zip -qrm "$@"; }

# library KIND: what other-libraries.py makes up.
library() {
    for number in 0 1 2 3; do photo "photos/$number.jpg"; done
    mkdir library
    (cd library && python3 "$CASES/../other_programs/other-libraries.py" "$1" ../photos)
    rm -r photos
}

# sony_xml TIME: what a camera of Sony writes about a video.
sony_xml() {
    printf '<NonRealTimeMeta><CreationDate value="%s"/>' "$1"
    printf '<Device manufacturer="Sony" modelName="ILCE-7M4"/></NonRealTimeMeta>'
}
