// SPDX-License-Identifier: Apache-2.0
// What the script of a page works with. tsc checks it against this; the page itself needs no compiler.

/** The functions of player/exports.cpp, as emscripten offers them. Texts are addresses. */
interface PlayerModule {
  HEAPU8: Uint8Array
  HEAPF32: Float32Array
  HEAPF64: Float64Array
  UTF8ToString(address: number): string
  _malloc(bytes: number): number
  _free(address: number): void
  _openRecording(bytes: number, size: number, beginNs: number): number
  _appendRecording(bytes: number, size: number): number
  _clearRecording(): void
  _readOn(events: number): number
  _whatIsWrong(): number
  _speak(table: number, size: number): void
  _views(): number
  _chooseView(lines: number): void
  _draw(at: number, width: number, height: number, cornerWidth: number, cornerHeight: number, unit: number, textPixels: number,
    speed: number, playing: number, dark: number, reducedMotion: number, values: number, freePlay: number): number
  _shapeNumbers(): number
  _drawnTexts(): number
  _description(): number
  _isMoving(): number
  _tooltipAt(x: number, y: number): number
  _clickAt(x: number, y: number): number
  _clearSelection(): void
  _lasts(): number
  _steps(): number
  _stepCount(): number
  _messageNs(): number
  _stateAt(at: number): number
  _happened(): number
  _captionAt(at: number): number
  _autoSpeedAt(at: number): number
  _keysAt(at: number): number
  _writeAt(at: number, index: number): number
  _whySelection(at: number): number
  _whyNode(at: number, id: number): number
}
declare function Player(options: { wasmBinary: Uint8Array }): Promise<PlayerModule>

type Language = "en" | "zh"
type Said = Record<Language, string>

/** What cluster/page/page.cpp writes into the page. Times are nanoseconds since its first event. */
interface SessionData {
  title: Said
  beginNs: string
  lasts: number
  values: boolean
  captions: Caption[]
  marks: { at: number; text: string }[]
}
interface Question {
  at: number
  text: Said
  choices: Said[]
  right: number
  /** The votes of a class in each round, for each choice. */
  totals?: number[][]
}
interface Caption {
  at: number
  text: Said
  question?: Question
  view?: ViewChoice
  replayAt?: number  // a review question shows this earlier moment
  noPicture?: boolean
}
/** A question on the timeline. It spans the parts from `first` to `last`, which is the part of `answer`. */
interface Quiz {
  question: Question
  answer: Caption
  from: number
  first: number
  last: number
}
/** A question whose answer has been revealed. */
interface RevealedQuestion {
  number: number
  text: Said
  choices: Said[]
  right: number
  explanation: Said
}
interface Result extends RevealedQuestion {
  /** The student's choice, or -1. */
  chosen: number
}
/** See cluster/observe/view_names.h. Keys are escaped as the app displays them. */
interface ViewChoice {
  view: string
  node?: string
  layers?: string[]
  accent?: string
  keys?: string[]
  /** Each is a kind, a node, a name and any facts. */
  targets?: string[][]
  pendingRequest?: string
}

/** See player/scene.h. `sharpness` is the number of device pixels per CSS pixel. */
interface Viewport {
  freePlay?: boolean
  width: number
  height: number
  corner: { width: number; height: number }
  sharpness: number
  speed: number
  playing: boolean
  dark: boolean
  still: boolean
  /** Shrinks the projector's layout, instead of using the narrow one that leaves things out. */
  wide?: boolean
  values: boolean
}

/** A text of a drawing (player/drawing_data.cpp); places in quarters of a pixel. */
interface DrawnText {
  x: number
  y: number
  width: number
  height: number
  text: string
  color: string
  pixels: number
  weight: number
  align: "left" | "center" | "right"
  fixed: boolean
  shrinks: boolean
  upright: boolean
  halo?: string
}

interface Stage {
  at: number
  text: string
  fact?: string
}
interface Answer {
  text: string
  stages: Stage[]
}
interface Happened {
  at: number
  severity: number
  text: string
}
interface KeysAnswer {
  revision: number | null
  /** False if the cluster may have keys that were not observed. */
  known: boolean
  keys: { key: string; value: string; revision: number }[]
}
