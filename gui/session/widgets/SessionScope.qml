// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A SessionScope is the parent of each item in a SessionLoader, and has that item's session.
import QtQuick
import Raftarium.Models

Loader {
    required property Session session
}
