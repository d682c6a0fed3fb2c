// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyShapes decides what each JSON object of a key file means (see key_file.h), and collects the keys. Every field is
// either used, covered by the format's description, or named in a note.
#pragma once

#include "cluster/control/store/key_fields.h"
#include "cluster/control/store/key_file.h"
#include "cluster/control/store/name_examples.h"

#include <map>
#include <optional>
#include <set>

namespace raftarium::control {

class KeyShapes {
public:
    // These return false after reject().
    bool add(KeyFileObject&& object);
    bool finish();

    bool reject(std::size_t line, base::Text problem);
    std::size_t line() const { return m_line; }
    const base::Text& problem() const { return m_problem; }
    KeyFile& file() { return m_file; }

private:
    enum class Shape : std::uint8_t { map, rows, etcd, looseEtcd, consul };
    enum class Coding : std::uint8_t { text, base64 };

    bool addResponse(const KeyFileObject& response);
    bool addMap(KeyFileObject& map);
    bool addRow(const KeyFileObject& row);
    bool checkOtherFields(const KeyFileObject& row, Shape shape);
    bool useShape(std::size_t line, Shape shape);
    bool checkText(std::size_t line, const KeyFileField& field);
    bool readBytes(const KeyFileObject& object, FieldRole role, Coding coding, std::optional<std::string>& out);
    bool readOtherValues(const KeyFileObject& object, Coding coding, StoredKey& key);
    bool decodeLooseRows();
    void applyDoubts();
    void addNotes();

    KeyFile m_file;
    std::map<Shape, std::vector<std::size_t>> m_shapes;  // the positions in m_file.keys of each shape's rows
    std::map<std::string, StoredKey> m_doubts;
    std::set<std::string> m_previousMapKeys;
    std::string m_previousKeyInResponse;
    NameExamples m_ignoredFields;
    std::size_t m_objects = 0, m_firstLine = 0, m_firstLooseLine = 0;
    std::optional<base::Text> m_problemIfAlone;  // the first object is ambiguous unless others follow
    bool m_truncated = false, m_incomplete = false;
    std::size_t m_line = 0;
    base::Text m_problem;
};

}  // namespace raftarium::control
