# SPDX-License-Identifier: Apache-2.0
"""Records the app's window as an animated WebP, with the pointer, its clicks and a subtitle drawn in.

The film has its own timeline: each step lasts as long as the script says, however long the app took.
It therefore plays at the same pace when it was recorded on a busy machine.
"""

import itertools
import math
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont
from stage import HEIGHT, WIDTH, Point, Stage

FRAME_MS = 40
MAX_BYTES = 2_000_000
SUBTITLE_HEIGHT = 68
FONTS = {"en": "Inter:semibold", "zh_CN": "Noto Sans CJK SC:bold"}
ARROW = ((0, 0), (0, 31), (8, 24), (13, 36), (19, 33), (14, 22), (24, 22))
SPRITE_RADIUS = 48
CLICK_FRAMES = 6


@dataclass(frozen=True)
class Frame:
    screen: int  # an index into Film.screens
    pointer: Point
    subtitle: str = ""
    click: int = 0  # counts from 1 to CLICK_FRAMES while a click's ring grows


def frame_count(seconds: float) -> int:
    return max(1, round(seconds * 1000 / FRAME_MS))


def eased(start: Point, end: Point, progress: float) -> Point:
    share = (1 - math.cos(math.pi * min(progress, 1))) / 2
    return round(start[0] + (end[0] - start[0]) * share), round(start[1] + (end[1] - start[1]) * share)


def pointer_sprite(click: int) -> Image.Image:
    """Draws the pointer with its tip in the center. It is drawn large and then reduced, for smooth edges."""
    scale = 4
    center = SPRITE_RADIUS * scale
    sprite = Image.new("RGBA", (2 * center, 2 * center))
    draw = ImageDraw.Draw(sprite)
    if click:
        radius = (12 + 30 * click // CLICK_FRAMES) * scale
        ring = (center - radius, center - radius, center + radius, center + radius)
        draw.ellipse(ring, outline="#ffe14d", width=(CLICK_FRAMES + 3 - click) * scale)
    outline = [(center + x * scale, center + y * scale) for x, y in ARROW]
    draw.polygon(outline, fill="white")
    draw.line(outline + outline[:2], fill="black", width=2 * scale, joint="curve")
    return sprite.reduce(scale)


class Film:
    """Sends input to the app, and collects the frames that show it."""

    def __init__(self, stage: Stage, pointer: Point) -> None:
        self.stage = stage
        self.screens = [stage.screen()]
        self.current = Frame(screen=0, pointer=pointer)
        self.frames: list[Frame] = []

    def say(self, subtitle: str) -> None:
        self.current = replace(self.current, subtitle=subtitle)

    def show(self, screen: Image.Image) -> None:
        self.current = replace(self.current, screen=len(self.screens))
        self.screens.append(screen)

    def hold(self, seconds: float) -> None:
        self.frames += [self.current] * frame_count(seconds)

    def move(self, target: Point) -> None:
        start = self.current.pointer
        if start == target:
            return
        count = frame_count(0.16 + math.dist(start, target) / 3000)
        self.frames += [replace(self.current, pointer=eased(start, target, (i + 1) / count)) for i in range(count)]
        self.current = replace(self.current, pointer=target)

    def click(self, target: Point, frames: int = CLICK_FRAMES, result: Callable[[], object] | None = None) -> None:
        """Clicks, and shows the window once it is at rest. If given, `result` waits for a slow effect."""
        self.move(target)
        self.frames.append(replace(self.current, click=1))
        self.stage.click(target)
        self.stage.park_pointer()  # before a tooltip covers something
        if result:
            result()
        self.show(self.stage.settle())
        self.frames += [replace(self.current, click=click) for click in range(2, frames + 1)]

    def mark_click(self) -> None:
        """Shows a click that the caller sends itself."""
        self.frames += [replace(self.current, click=click) for click in range(1, CLICK_FRAMES + 1)]

    def choose_first_item(self, result: Callable[[], object] | None = None) -> None:
        """Clicks the first item of the open menu."""
        item = self.stage.first_menu_item()
        self.move(item)
        self.show(self.stage.screen())
        self.hold(0.3)
        self.click(item, result=result)

    def play(self, action: Callable[[], object], seconds: float) -> None:
        """Records the window while the action runs, and fits the recording into this many seconds."""
        recording: list[Image.Image] = []
        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(action)
            while not running.done() or not recording:
                recording.append(self.stage.screen())
                time.sleep(0.08)
            running.result()
        count = frame_count(seconds)
        for index in range(count):
            self.show(recording[index * len(recording) // count])
            self.frames.append(self.current)

    def save(self, file: Path) -> None:
        font_file, font_index = self.stage.run("fc-match", "-f", "%{file}\n%{index}", FONTS[self.stage.language]).split("\n")
        font = ImageFont.truetype(font_file, 32, index=int(font_index))
        sprites = [pointer_sprite(click) for click in range(CLICK_FRAMES + 1)]

        def render(frame: Frame) -> Image.Image:
            image = Image.new("RGB", (WIDTH, HEIGHT + SUBTITLE_HEIGHT), "#ffe14d")
            image.paste(self.screens[frame.screen])
            ImageDraw.Draw(image).text((WIDTH // 2, HEIGHT + SUBTITLE_HEIGHT // 2), frame.subtitle, "#0b1118", font, "mm")
            sprite = sprites[frame.click]
            image.paste(sprite, (frame.pointer[0] - SPRITE_RADIUS, frame.pointer[1] - SPRITE_RADIUS), sprite)
            return image

        runs = [(frame, len(list(repeats))) for frame, repeats in itertools.groupby(self.frames)]
        # With one palette for all frames, the unchanged pixels stay the same, and lossless WebP stores only the others.
        samples = [render(frame) for frame, _ in runs[:: len(runs) // 12]]
        strip = Image.new("RGB", (WIDTH, samples[0].height * len(samples)))
        for index, sample in enumerate(samples):
            strip.paste(sample, (0, index * sample.height))
        palette = strip.quantize(255, method=Image.Quantize.LIBIMAGEQUANT)
        first, *others = (render(frame).quantize(palette=palette, dither=Image.Dither.NONE) for frame, _ in runs)
        durations = [repeats * FRAME_MS for _, repeats in runs]
        first.save(file, save_all=True, append_images=others, duration=durations, loop=0, lossless=True, kmax=0, method=3,
                   background=(0, 0, 0, 255))
        size = file.stat().st_size
        print(f"{file.name}: {sum(durations) / 1000:.1f} s, {size:,} bytes")
        if size > MAX_BYTES:
            raise ValueError(f"{file.name} is larger than {MAX_BYTES:,} bytes: shorten the parts that play")
