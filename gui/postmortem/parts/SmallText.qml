// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SmallText is a label in the size that the post-mortem's tables and notes use.
import QtQuick
import Raftarium.Theme

TextLabel {
    font.pixelSize: Theme.smallSize
}
