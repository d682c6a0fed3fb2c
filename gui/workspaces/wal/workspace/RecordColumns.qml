// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordColumns computes where the columns of the record list start, for its heading and its rows.
import QtQuick
import Raftarium.Theme

QtObject {
    required property real width
    required property bool compact
    required property bool hasResults
    required property int numberDigits
    required property int offsetDigits
    required property int indexDigits
    property real widestResult: 0  // it only grows, so that the columns don't jump while scrolling
    property real widestUser: 0  // the column appears with the first record that names an etcd user
    readonly property real letter: 0.61 * Theme.smallSize
    readonly property bool narrow: width < 56 * letter  // each summary then directly follows its type
    readonly property real offset: narrow ? 0 : (Math.max(2, numberDigits) + 1) * letter
    readonly property real term: offset + (narrow ? 0.5 : compact ? 2 : Math.max(5, offsetDigits) + 4) * letter
    readonly property real index: term + 5 * letter
    readonly property real type: index + (Math.max(5, indexDigits) + 2) * letter
    readonly property real summary: type + (narrow ? 0 : 11.5) * letter
    readonly property real user: widestUser === 0 ? result
        : result - Math.max(6 * letter, Math.min(widestUser, 0.3 * (result - summary))) - 1.5 * letter
    readonly property real result: !hasResults ? crc
        : crc - Math.max(11 * letter, Math.min(widestResult, 0.4 * (crc - summary)))
    readonly property real crc: width - (narrow ? 2 : 4.5) * letter
}
