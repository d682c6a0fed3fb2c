// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script draws the output of player/drawing_data.cpp. The shape kinds match gui/kit/theme/shape_list.h.

const DISC = 0, ARC = 1, POLYLINE = 2, TRAIL = 3, CONVEX = 4, RECT = 5
// The views measure text in the app's font. The browser's font can be this much wider, and is then shrunk to fit.
const WIDEST_FONT = 1.25
const SANS = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans SC", "PingFang SC", sans-serif'
const MONO = 'ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace'
const LEAST_LETTERS = 8

/** @param {CanvasRenderingContext2D} canvas @param {Float32Array} numbers @param {number} at @param {number} count */
function tracePath(canvas, numbers, at, count) {
  canvas.beginPath()
  canvas.moveTo(numbers[at], numbers[at + 1])
  for (let point = 1; point < count; ++point) canvas.lineTo(numbers[at + 2 * point], numbers[at + 2 * point + 1])
}

/** Thin and clear at its first point, full at its last.
 * @param {CanvasRenderingContext2D} canvas @param {Float32Array} n @param {number} at @param {number} count
 * @param {number} width @param {string} rgb @param {number} alpha */
function paintTrail(canvas, n, at, count, width, rgb, alpha) {
  for (let piece = 1; piece < count; ++piece) {
    const share = (piece - 0.5) / (count - 1)
    canvas.strokeStyle = `rgb(${rgb} / ${alpha * share})`
    canvas.lineWidth = Math.max(0.5, width * share)
    canvas.beginPath()
    canvas.moveTo(n[at + 2 * piece - 2], n[at + 2 * piece - 1])
    canvas.lineTo(n[at + 2 * piece], n[at + 2 * piece + 1])
    canvas.stroke()
  }
}

/** @param {CanvasRenderingContext2D} canvas @param {Float32Array} numbers */
function paintShapes(canvas, numbers) {
  canvas.lineJoin = "round"
  for (let i = 0; i < numbers.length;) {
    const kind = numbers[i], alpha = numbers[i + 4], x = numbers[i + 5], y = numbers[i + 6], radius = numbers[i + 7]
    const width = numbers[i + 8], count = numbers[i + 11], points = i + 12
    const rgb = `${numbers[i + 1]} ${numbers[i + 2]} ${numbers[i + 3]}`, color = `rgb(${rgb} / ${alpha})`
    if (kind === DISC) {
      canvas.fillStyle = color
      canvas.beginPath()
      canvas.arc(x, y, Math.max(0, radius), 0, 2 * Math.PI)
      canvas.fill()
    } else if (kind === ARC) {
      const from = (numbers[i + 9] - 90) * Math.PI / 180
      canvas.strokeStyle = color
      canvas.lineWidth = width
      canvas.beginPath()
      canvas.arc(x, y, radius, from, from + numbers[i + 10] * Math.PI / 180)
      canvas.stroke()
    } else if (kind === TRAIL) {
      paintTrail(canvas, numbers, points, count, width, rgb, alpha)
    } else if (kind === POLYLINE) {
      canvas.strokeStyle = color
      canvas.lineWidth = width
      tracePath(canvas, numbers, points, count)
      canvas.stroke()
    } else if (kind === CONVEX || kind === RECT) {
      canvas.fillStyle = color
      tracePath(canvas, numbers, points, count)
      canvas.fill()
    }
    i = points + 2 * count
  }
}

/** Shortens a text that is too wide, as the app does.
 * @param {CanvasRenderingContext2D} canvas @param {string} text @param {number} room */
function elided(canvas, text, room) {
  const letters = Array.from(text)
  let low = 0, high = letters.length
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (canvas.measureText(letters.slice(0, middle).join("") + "…").width <= room) low = middle
    else high = middle - 1
  }
  return letters.slice(0, low).join("") + "…"
}

/** @param {CanvasRenderingContext2D} canvas @param {DrawnText} one */
function paintText(canvas, one) {
  const family = one.fixed ? MONO : SANS, room = one.width / 4 + 0.5
  canvas.font = `${one.weight} ${one.pixels}px ${family}`
  let text = one.text
  const width = canvas.measureText(text).width
  if (width > room && (one.shrinks || width <= room * WIDEST_FONT))
    canvas.font = `${one.weight} ${Math.max(LEAST_LETTERS, Math.floor(one.pixels * room / width))}px ${family}`
  if (canvas.measureText(text).width > room + 1) text = elided(canvas, text, room)
  const left = one.x / 4, y = (one.y + one.height / 2) / 4
  const x = one.align === "left" ? left : one.align === "right" ? left + one.width / 4 : left + one.width / 8
  canvas.save()
  canvas.textAlign = one.align
  canvas.textBaseline = "alphabetic"
  const letters = canvas.measureText("Hg"), down = (letters.fontBoundingBoxAscent - letters.fontBoundingBoxDescent) / 2
  canvas.translate(x, y)
  if (one.upright) canvas.rotate(-Math.PI / 2)
  if (one.halo) {
    canvas.strokeStyle = one.halo
    canvas.lineWidth = 4
    canvas.strokeText(text, 0, down)
  }
  canvas.fillStyle = one.color
  canvas.fillText(text, 0, down)
  canvas.restore()
}

/** @param {HTMLCanvasElement} element @param {number} width @param {number} height @param {number} sharpness pixels for each of CSS
 * @param {Float32Array} numbers @param {DrawnText[]} texts */
function paint(element, width, height, sharpness, numbers, texts) {
  const wide = Math.round(width * sharpness), high = Math.round(height * sharpness)
  if (element.width !== wide || element.height !== high) {
    element.width = wide
    element.height = high
  }
  const canvas = element.getContext("2d")
  if (!canvas) return
  canvas.setTransform(sharpness, 0, 0, sharpness, 0, 0)
  canvas.clearRect(0, 0, width, height)
  paintShapes(canvas, numbers)
  for (const text of texts) paintText(canvas, text)
}
