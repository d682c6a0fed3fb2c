// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script keeps values in the browser's localStorage. A browser may deny that, so callers keep their own copies.

/** Reads a value, after writing it if one is given.
 * @param {string} name @param {string} [value] */
function remembered(name, value) {
  try {
    if (value !== undefined) localStorage.setItem(`raftarium-${name}`, value)
    return localStorage.getItem(`raftarium-${name}`) ?? ""
  } catch {
    return value ?? ""
  }
}

/** Returns an empty object if the value is missing or damaged.
 * @param {string} name @returns {Record<string, any>} */
function rememberedObject(name) {
  try {
    return { ...JSON.parse(remembered(name)) }
  } catch {
    return {}
  }
}
