// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LineBreaks marks the places in a sentence where a line must not end.
pragma Singleton

import QtQuick

QtObject {
    // U+2060 after each hyphen keeps a flag such as --data-dir on one line.
    function keepFlagsWhole(text: string): string {
        return text.replace(/--[a-z-]+/g, flag => flag.replace(/-/g, "-\u2060"))
    }
}
