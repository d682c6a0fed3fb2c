// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LineBreaks marks the places in a sentence where a line must not end.
pragma Singleton

import QtQuick

QtObject {
    // U+2060 keeps a flag such as --data-dir, a key such as worker/1, or a number such as 3.0 or 1–8 on one line.
    function keepNamesWhole(text: string): string {
        return text.replace(/--[a-z-]+|\w\/(?=\w)|\d[.–](?=\d)/g, part => part.replace(/[-\/.–]/g, "$&\u2060"))
    }
}
