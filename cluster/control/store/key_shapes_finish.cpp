// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file has the decisions of KeyShapes that need the whole file.
#include "cluster/common/base/text_encoding.h"
#include "cluster/control/store/key_shapes.h"
#include "cluster/control/store/omitted_values.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>

#include <iterator>
#include <utility>

namespace raftarium::control {
namespace {

bool isReadableText(const std::string& bytes) {
    const auto isControl = [](unsigned char byte) { return absl::ascii_iscntrl(byte) && !absl::ascii_isspace(byte); };
    return base::isValidUtf8(bytes) && std::ranges::none_of(bytes, isControl);
}

// Whether binary bytes were decoded from something like "prod", "8080", "INFO", "ReadOnly" or "/var/log". The Base64 of
// real binary data has padding, mixes the letter cases at random, or has runs of "A" for its zero bytes.
bool wasDecodedFromWord(const std::string& bytes) {
    if (bytes.size() % 3 != 0 || isReadableText(bytes)) return false;
    const std::string text = absl::Base64Escape(bytes);
    if (text.find('+') != std::string::npos || text.find("//") != std::string::npos) return false;
    const auto isLower = [](unsigned char letter) { return absl::ascii_islower(letter); };
    if (std::ranges::none_of(text, isLower)) return text.find("AA") == std::string::npos;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (!absl::ascii_isupper(static_cast<unsigned char>(text[i]))) continue;
        if (i + 2 >= text.size() || !std::ranges::all_of(text.substr(i + 1, 2), isLower)) return false;
    }
    return true;
}

// A short binary value can be encoded as a word by chance, so the user may ignore this doubt.
void doubtDecodedWords(KeyFile& file, const std::vector<std::size_t>& rows) {
    NameExamples keys;
    for (const std::size_t row : rows) {
        const StoredKey& one = file.keys[row];
        if (wasDecodedFromWord(one.key))
            keys.add(absl::Base64Escape(one.key));
        else if (wasDecodedFromWord(one.value))
            keys.add(one.key);
    }
    if (keys.count() == 0) return;
    file.doubts.push_back(
        {RAFTARIUM_TEXT("Plan",
                        "These keys or their values look like plain text, but this format uses Base64, so they are "
                        "decoded to binary data: {0}. To import plain text, use rows with only \"key\" and \"value\"."),
         {keys.text()}});
}

// A word that happens to be valid Base64, such as "true", has no padding and rarely decodes to text.
bool looksLikeBase64(const std::vector<StoredKey>& keys, const std::vector<std::size_t>& rows,
                     std::string StoredKey::* part) {
    bool hasEvidence = false;
    for (const std::size_t row : rows) {
        const std::string& text = keys[row].*part;
        const auto bytes = strictBase64(text);
        if (!bytes) return false;
        hasEvidence = hasEvidence || (!text.empty() && isReadableText(*bytes)) || text.ends_with('=');
    }
    return hasEvidence;
}

}  // namespace

bool KeyShapes::finish() {
    if (m_objects == 1 && m_problemIfAlone) return reject(m_firstLine, *m_problemIfAlone);
    // Outside of a response, only their shape shows which rows belong together.
    for (const auto& [shape, rows] : m_shapes)
        if (shape != Shape::etcd) resolveOmittedValues(m_file.keys, rows);
    addNotes();
    if (!decodeLooseRows()) return false;
    applyDoubts();
    for (const auto& [shape, rows] : m_shapes) {
        if (shape == Shape::etcd || shape == Shape::consul) doubtDecodedWords(m_file, rows);
        base::Text name{RAFTARIUM_TEXT("Control", "rows with a key and a value"), {}};
        if (shape == Shape::map)
            name.pattern = RAFTARIUM_TEXT("Control", "a map of keys to values");
        else if (shape == Shape::etcd)
            name.pattern = RAFTARIUM_TEXT(
                "Control", "etcd's JSON (Base64 is decoded; revisions and other metadata are not imported)");
        else if (shape == Shape::looseEtcd)
            name.pattern =
                RAFTARIUM_TEXT("Control", "etcd's rows as plain text (revisions and other metadata are not imported)");
        else if (shape == Shape::consul)
            name.pattern = RAFTARIUM_TEXT(
                "Control", "Consul's JSON (Base64 values are decoded; flags and indexes are not imported)");
        m_file.format = shape == m_shapes.begin()->first
                            ? name
                            : base::Text{RAFTARIUM_TEXT("Control", "{0}, and also {1}"), {m_file.format, name}};
    }
    return true;
}

// Rows with etcd's revisions outside of "kvs" were either cut out of a response, or decoded by another program.
bool KeyShapes::decodeLooseRows() {
    const auto loose = m_shapes.find(Shape::looseEtcd);
    if (loose == m_shapes.end()) return true;
    std::vector<StoredKey>& keys = m_file.keys;
    const std::vector<std::size_t>& rows = loose->second;
    const auto isCoded = [&](std::size_t row) { return strictBase64(keys[row].key) && strictBase64(keys[row].value); };
    if (!std::ranges::all_of(rows, isCoded)) {
        if (!looksLikeBase64(keys, rows, &StoredKey::key) && !looksLikeBase64(keys, rows, &StoredKey::value))
            return true;
        return reject(m_firstLooseLine,
                      {RAFTARIUM_TEXT("Control",
                                      "only the keys or only the values look like Base64. Name a Base64 field "
                                      "\"key64\" or \"value64\", or keep only \"key\" and \"value\" for plain text"),
                       {}});
    }
    for (const std::size_t row : rows) {
        StoredKey& one = keys[row];
        std::string key = *strictBase64(one.key);
        if (!base::isValidUtf8(key))
            return reject(m_firstLooseLine,
                          {RAFTARIUM_TEXT("Control",
                                          "cannot tell whether the key \"{0}\" is plain text or Base64; "
                                          "import etcdctl's complete output, including \"kvs\""),
                           {base::byteTextBegin(one.key, 60)}});
        one.key = std::move(key);
        one.value = *strictBase64(one.value);
        for (std::string& other : one.otherValues) other = strictBase64(other).value_or(other);
    }
    std::ranges::copy(rows, std::back_inserter(m_shapes[Shape::etcd]));
    m_shapes.erase(loose);
    return true;
}

void KeyShapes::applyDoubts() {
    std::set<std::string_view> withRow;
    for (StoredKey& key : m_file.keys) {
        if (const auto doubt = m_doubts.find(key.key); doubt != m_doubts.end()) {
            withRow.insert(doubt->first);
            key.doubtful = true;
            key.mayBeUnlisted = key.mayBeUnlisted || doubt->second.mayBeUnlisted;
            key.mayBeDeleted = key.mayBeDeleted || doubt->second.mayBeDeleted;
            std::ranges::copy(doubt->second.otherValues, std::back_inserter(key.otherValues));
        }
        if (key.doubtful && key.otherValues.empty() && !key.mayBeDeleted) key.mayBeUnlisted = true;
    }
    NameExamples withoutRow;
    for (const auto& [key, doubt] : m_doubts)
        if (!withRow.contains(key)) withoutRow.add(key);
    if (withoutRow.count() > 0)
        m_file.notes.push_back(
            {RAFTARIUM_TEXT("Plan", "These keys are left out, because the file is not certain that they existed: {0}."),
             {withoutRow.text()}});
}

void KeyShapes::addNotes() {
    std::vector<base::Text>& notes = m_file.notes;
    if (m_ignoredFields.count() > 0)
        notes.push_back(
            {RAFTARIUM_TEXT("Plan", "These fields of the file are ignored: {0}."), {m_ignoredFields.text()}});
    if (m_truncated)
        m_file.doubts.push_back(
            {RAFTARIUM_TEXT("Plan", "The file says that more keys exist, so it was probably exported with --limit."),
             {}});
    if (m_incomplete)
        m_file.doubts.push_back(
            {RAFTARIUM_TEXT("Plan",
                            "The file says that its source was incomplete, so keys may be missing or outdated."),
             {}});
    // Our own export writes a stored Base64 text in the same way, so only such keys are a reason for doubt.
    if (const auto rows = m_shapes.find(Shape::rows); rows != m_shapes.end())
        for (const auto& [part, name] : {std::pair(&StoredKey::key, "key"), {&StoredKey::value, "value"}})
            if (looksLikeBase64(m_file.keys, rows->second, part))
                (part == &StoredKey::key ? m_file.doubts : notes)
                    .push_back({RAFTARIUM_TEXT("Plan",
                                               "Every \"{0}\" looks like Base64, but is imported as it is written. To "
                                               "decode it, rename the field to \"{0}64\"."),
                                {name}});
    const auto isText = [this](std::size_t row) { return base::isValidUtf8(m_file.keys[row].key); };
    if (const auto rows = m_shapes.find(Shape::etcd);
        rows != m_shapes.end() && std::ranges::none_of(rows->second, isText))
        m_file.doubts.push_back(
            {RAFTARIUM_TEXT("Plan",
                            "Every key is binary after decoding its Base64. If the file has plain text, "
                            "import only the list inside \"kvs\", with the fields \"key\" and \"value\"."),
             {}});
}

}  // namespace raftarium::control
