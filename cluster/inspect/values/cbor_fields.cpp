// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/cbor_fields.h"

#include "cluster/common/base/json_limits.h"
#include "cluster/inspect/values/kubernetes_scalars.h"

#include <nlohmann/json.hpp>

namespace raftarium::inspect::values {
namespace {

// See RFC 8949, section 3.
class CborReader {
public:
    explicit CborReader(DecodeContext& context) : m_context(context), m_rest(context.stored) {}

    bool atEnd() const { return m_rest.empty(); }

    std::optional<DecodedField> readItem(std::size_t depth, bool asBase64 = false) {
        constexpr std::uint64_t kBase64Tag = 22;  // marks a Go []byte
        const auto head = depth <= base::kJsonDepthMax ? readHead() : std::nullopt;
        if (!head) return std::nullopt;
        if (head->type == kTag) return readItem(depth + 1, head->argument == kBase64Tag);
        if (head->type == kArray || head->type == kMap) return readChildren(*head, depth);
        if (head->type != kByteString && head->type != kTextString) {
            const auto scalar = nlohmann::json::from_cbor(head->bytes, true, false);
            return scalar.is_discarded() ? std::nullopt : std::optional(literalField(scalar.dump()));
        }
        if (head->argument > m_rest.size()) return std::nullopt;
        const std::string_view bytes = take(head->argument);
        return asBase64 ? base64Field(bytes) : stringField(bytes);
    }

private:
    static constexpr unsigned kByteString = 2, kTextString = 3, kArray = 4, kMap = 5, kTag = 6;
    struct Head {
        unsigned type = 0;
        std::uint64_t argument = 0;
        std::string_view bytes;
    };

    std::string_view take(std::size_t count) {
        const std::string_view taken = m_rest.substr(0, count);
        m_rest.remove_prefix(count);
        return taken;
    }

    std::optional<Head> readHead() {
        constexpr unsigned kOneByte = 24, kEightBytes = 27;
        if (m_rest.empty()) return std::nullopt;
        const unsigned first = static_cast<unsigned char>(m_rest.front()), info = first & 0x1FU;
        const std::size_t extra = info < kOneByte ? 0 : 1U << (info - kOneByte);
        if (info > kEightBytes || extra >= m_rest.size()) return std::nullopt;
        Head head{first >> 5, extra == 0 ? info : 0, take(1 + extra)};
        for (const char byte : head.bytes.substr(1))
            head.argument = head.argument << 8 | static_cast<unsigned char>(byte);
        return head;
    }

    std::optional<DecodedField> readChildren(const Head& head, std::size_t depth) {
        DecodedField parent = parentField(head.type == kMap ? FieldType::map : FieldType::list);
        for (std::uint64_t i = 0; i < head.argument; ++i) {
            auto key = head.type == kMap ? readItem(depth + 1) : DecodedField();
            auto child = key && key->children.empty() && m_context.countField() ? readItem(depth + 1) : std::nullopt;
            if (!child) return std::nullopt;
            child->name = std::move(key->value);
            parent.children.push_back(std::move(*child));
        }
        if (head.type == kMap) removeDuplicateNames(parent.children);
        return parent;
    }

    DecodeContext& m_context;
    std::string_view m_rest;
};

}  // namespace

std::optional<DecodedField> parseCborFields(DecodeContext& context) {
    CborReader reader(context);
    auto root = reader.readItem(0);
    if (!root || !reader.atEnd() || (root->type != FieldType::map && root->type != FieldType::list))
        return std::nullopt;
    return root;
}

}  // namespace raftarium::inspect::values
