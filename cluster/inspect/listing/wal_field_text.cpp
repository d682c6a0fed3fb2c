// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_field_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/styled_text.h"
#include "cluster/inspect/values/secrets.h"

namespace raftarium::inspect {

base::Text memberText(std::uint64_t id, const MemberNames& names) {
    const auto found = names.find(id);
    if (found == names.end()) return styled(TextStyle::code, base::hexId(id));
    return styled(TextStyle::name, base::byteTextEnds(found->second, 48));
}

base::Text storedValueText(std::string_view key, std::string_view value) {
    if (value.empty()) return styled(TextStyle::code, "\"\"");
    const DecodedValue identified = identifyValue(value);
    if (!identified.kind.empty())
        return untranslated("Kubernetes {0}, {1}",
                            {styled(TextStyle::name, base::byteTextBegin(identified.kind, 48)),
                             styled(TextStyle::prose, base::byteTextBegin(identified.apiVersion, 48))});
    if (identified.format == ValueFormat::encrypted)
        return {RAFTARIUM_TEXT("Wal", "{0} encrypted bytes"), {value.size()}};
    if (isSecretValue(key, value)) return styled(TextStyle::code, kMask);
    if (identified.format == ValueFormat::text || identified.format == ValueFormat::json || value.size() <= 8)
        return styled(TextStyle::code, base::byteTextBegin(value.substr(0, 256), 60));
    return {RAFTARIUM_TEXT("Wal", "{0} bytes"), {value.size()}};
}

}  // namespace raftarium::inspect
