// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This migration keeps lesson files readable that were written when a lesson had a "place" and a "number".
#pragma once

#include <yaml-cpp/yaml.h>

namespace raftarium::lesson {

// Removes the two keys from the document, because only the course file orders lessons.
inline void migrateLessonFile(YAML::Node root) {
    if (!root.IsMap()) return;
    root.remove("place");
    root.remove("number");
}

}  // namespace raftarium::lesson
