// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/yaml/yaml_document.h"

#include "cluster/common/base/text_encoding.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <vector>
#include <yaml-cpp/eventhandler.h>

namespace raftarium::yaml {
namespace {

constexpr char kNotUtf8[] = "this text is not valid UTF-8; save the file as UTF-8";

// An exception is the only way to stop the parser from an event handler.
class RejectedDocument final : public YAML::Exception {
public:
    using YAML::Exception::Exception;
};

std::string tooManyNodes() {
    return "the file has more than " + std::to_string(kYamlNodesMax) +
           " keys and values, counting each use of an alias";
}

// Measures the document as if its aliases were expanded, without expanding them.
class LimitChecker final : public YAML::EventHandler {
public:
    void OnDocumentStart(const YAML::Mark&) override { ++m_documents; }
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        if (m_documents == 1) addLeaf(mark, anchor, {1, 0, 0});  // a trailing "---" starts an empty document
    }
    void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                  const std::string& value) override {
        if (!base::isValidUtf8(value)) throw RejectedDocument(mark, kNotUtf8);
        addLeaf(mark, anchor, {1, value.size(), 0});
    }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        const auto found = m_anchors.find(anchor);  // a collection is listed only after its end
        if (found == m_anchors.end()) throw RejectedDocument(mark, "this alias refers to a value that contains it");
        addLeaf(mark, YAML::NullAnchor, found->second);
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override {
        open(mark, anchor);
    }
    void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override {
        open(mark, anchor);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapEnd() override { close(); }

private:
    struct Size {
        std::size_t nodes = 0, bytes = 0, depth = 0;
    };
    struct Collection {
        YAML::anchor_t anchor;
        Size size;
    };

    void count(const YAML::Mark& mark, const Size& size) {
        if (m_documents > 1)
            throw RejectedDocument(
                mark, "this is a second YAML document, which would be ignored; remove the \"---\" line above it");
        m_nodes += size.nodes;
        m_bytes += size.bytes;
        if (m_nodes > kYamlNodesMax) throw RejectedDocument(mark, tooManyNodes());
        if (m_bytes > kYamlBytesMax)
            throw RejectedDocument(mark, "the file is larger than " + std::to_string(kYamlBytesMax >> 20) +
                                             " MiB with its aliases expanded");
        if (m_open.size() + size.depth > kYamlDepthMax)
            throw RejectedDocument(mark,
                                   "the file is nested more than " + std::to_string(kYamlDepthMax) + " levels deep");
    }
    void addToParent(YAML::anchor_t anchor, const Size& size) {
        if (anchor != YAML::NullAnchor) m_anchors[anchor] = size;
        if (m_open.empty()) return;
        Size& parent = m_open.back().size;
        parent = {parent.nodes + size.nodes, parent.bytes + size.bytes, std::max(parent.depth, size.depth + 1)};
    }
    void addLeaf(const YAML::Mark& mark, YAML::anchor_t anchor, const Size& size) {
        count(mark, size);
        addToParent(anchor, size);
    }
    void open(const YAML::Mark& mark, YAML::anchor_t anchor) {
        const Size empty{1, 0, 1};
        count(mark, empty);
        m_open.push_back({anchor, empty});
    }
    void close() {
        const Collection closed = m_open.back();
        m_open.pop_back();
        addToParent(closed.anchor, closed.size);
    }

    std::size_t m_documents = 0, m_nodes = 0, m_bytes = 0;
    std::vector<Collection> m_open;
    std::map<YAML::anchor_t, Size> m_anchors;
};

// Without this check, the library would guess another encoding from zero bytes.
void checkEncoding(std::string_view text) {
    const std::string_view valid = text.substr(0, base::utf8TextLength(text));
    if (valid.size() == text.size()) return;
    YAML::Mark mark;
    mark.line = static_cast<int>(std::ranges::count(valid, '\n'));
    throw RejectedDocument(mark, kNotUtf8);
}

void checkLimits(const std::string& text) {
    if (text.size() > kYamlBytesMax)
        throw RejectedDocument({}, "the file is larger than " + std::to_string(kYamlBytesMax >> 20) + " MiB");
    checkEncoding(text);
    // The parser buffers all tokens of a [...] or {...} collection before it reports the first one.
    const auto startsNode = [](char c) { return c == '[' || c == '{' || c == ','; };
    if (static_cast<std::size_t>(std::count_if(text.begin(), text.end(), startsNode)) > kYamlNodesMax)
        throw RejectedDocument({}, tooManyNodes());
    std::istringstream in(text);
    LimitChecker checker;
    YAML::Parser parser(in);
    // The bound is needed because the parser reports empty documents forever after some stray characters.
    std::size_t documentsLeft = kYamlNodesMax;
    while (documentsLeft > 0 && parser.HandleNextDocument(checker)) --documentsLeft;
}

}  // namespace

YamlDocument parseYaml(std::string_view bytes) {
    YamlDocument out;
    // The library knows the line endings of Unix and Windows, but not those of old Macs.
    out.text = absl::StrReplaceAll(base::decodeText(bytes), {{"\r\n", "\n"}, {"\r", "\n"}});
    try {
        checkLimits(out.text);
        out.root.emplace(YAML::Load(out.text));
    } catch (const YAML::Exception& exception) {
        out.error = exception.msg;
        out.errorLine = std::max(exception.mark.line + 1, 1);
        out.isSyntaxError = dynamic_cast<const RejectedDocument*>(&exception) == nullptr;
    }
    return out;
}

}  // namespace raftarium::yaml
