#!/usr/bin/env python3
"""siglip-reference.py PICTURES: records embeddings with the reference implementation of SigLIP 2.

PICTURES is $KINFOLIO_CACHE/test-pictures. It needs the packages transformers, torch and pillow, and writes two tables:
the texts that Kinfolio compares every picture with, and the values that its own encoders are tested against.
"""

import sys
from pathlib import Path

import torch
from PIL import Image
from transformers import AutoModel, AutoProcessor

MODEL = "google/siglip2-base-patch16-224"
VISION = Path(__file__).parents[2] / "src-tauri/crates/media/vision"
TOKENS = 64
# The tables have whole numbers, in this many steps of 1.
STEPS = 10_000

# A thing, its description, and the score from which a picture shows it.
THINGS = [
    ("beach", "beach", 0.085),
    ("cake", "cake", 0.08),
    ("document", "a page of printed text", 0.095),
    ("document", "receipt", 0.095),
    ("food", "food", 0.072),
    ("screenshot", "a screenshot of a phone", 0.088),
    ("snow", "snow", 0.08),
    ("sunset", "sunset", 0.08),
    ("wedding", "wedding", 0.075),
]
TEXTS = [
    "a dog on a beach",
    "birthday cake with 3 candles",
    "Grandma's well-worn armchair, by the window!",
    "Hund am Strand",
    "Großmütter füttern Möwen im Schnee",
    "Donaudampfschifffahrtsgesellschaftskapitän",
    "crème brûlée 寿司 🎂 ꙮ",
    "a very long sentence " * 30 + "ends",
]
PICTURES = ["things/cat.jpg", "things/rocket.jpg", "people/astronaut.jpg", "text/receipt.jpg"]

model, processor = AutoModel.from_pretrained(MODEL).eval(), AutoProcessor.from_pretrained(MODEL)


def tokens(texts: list[str]) -> torch.Tensor:
    lower = [text.lower() for text in texts]
    options = {"padding": "max_length", "max_length": TOKENS, "truncation": True, "return_tensors": "pt"}
    return processor(text=lower, **options)["input_ids"]


def of_texts(texts: list[str]) -> torch.Tensor:
    return torch.nn.functional.normalize(model.text_model(input_ids=tokens(texts)).pooler_output)


def of_picture(path: Path) -> torch.Tensor:
    pixels = processor(images=Image.open(path), return_tensors="pt")["pixel_values"]
    return torch.nn.functional.normalize(model.vision_model(pixel_values=pixels).pooler_output)[0]


def numbers(values: torch.Tensor, steps: int = STEPS) -> str:
    return " ".join(str(round(value * steps)) for value in values.tolist())


def write(path: str, rows: list[tuple[str, ...]]) -> None:
    note = f"# Written by scripts/recognition/siglip-reference.py with {MODEL} (Apache-2.0).\n"
    (VISION / path).write_text(note + "".join("\t".join(row) + "\n" for row in rows))


def main(pictures: Path) -> None:
    rows = [(text, numbers(tokens([text])[0], 1), numbers(of_texts([text])[0])) for text in TEXTS]
    rows += [(name, "", numbers(of_picture(pictures / name))) for name in PICTURES]
    write("src/models/siglip/reference.tsv", rows)

    things = [line.split("\t") for line in (VISION / "src/things.tsv").read_text().splitlines()[1:]]
    names = [name for english, german, classes, _ in things if classes for name in (english, german)]
    rows = [("", "the mean of all things", "0", numbers(of_texts(names).mean(0)))]
    rows += [(thing, text, str(least), numbers(of_texts([text])[0])) for thing, text, least in THINGS]
    write("src/models/siglip/texts.tsv", rows)


if __name__ == "__main__":
    with torch.no_grad():
        main(Path(sys.argv[1]))
