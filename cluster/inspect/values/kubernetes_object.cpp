// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_object.h"

#include "cluster/common/base/numbers.h"
#include "cluster/inspect/values/decoded_value.h"

#include <absl/time/time.h>

#include <algorithm>

namespace raftarium::inspect {

namespace {

bool haveSameContent(const DecodedField& a, const DecodedField& b) {
    return a.name == b.name && a.value == b.value && std::ranges::equal(a.children, b.children, haveSameContent);
}

}  // namespace

// The key is ROOT/[GROUP/]RESOURCE/[NAMESPACE/]NAME. Only custom resources have the group, and services have one more
// level.
std::string_view KubernetesKey::rootOf(std::string_view key, std::string_view value) {
    if (identifyValue(value).kind.empty()) return {};
    const DecodedValue object = decodeValue(value);
    const auto takeLast = [&key](const std::string& part) {
        const bool matches = !part.empty() && key.ends_with("/" + part);
        if (matches) key.remove_suffix(part.size() + 1);
        return matches;
    };
    if (!takeLast(fieldValue(object.fields, {"metadata", "name"}))) return {};
    const std::string namespaceName = fieldValue(object.fields, {"metadata", "namespace"});
    if (!namespaceName.empty() && !takeLast(namespaceName)) return {};
    if (!takeLast("services/specs") && !takeLast("services/endpoints") &&
        !takeLast(std::string(key.substr(key.rfind('/') + 1))))
        return {};
    takeLast(object.apiVersion.substr(0, object.apiVersion.find('/')));
    return {key.data(), key.size() + 1};
}

KubernetesKey KubernetesKey::parse(std::string_view key, std::span<const std::string> otherRoots) {
    KubernetesKey parts;
    for (const std::string_view root : {"/registry/", "/kubernetes.io/", "/openshift.io/"})
        if (key.starts_with(root)) parts.root = root;
    for (const std::string& root : otherRoots)
        if (root.size() > parts.root.size() && key.starts_with(root)) parts.root = key.substr(0, root.size());
    if (parts.root.empty()) return parts;
    key.remove_prefix(parts.root.size());
    const auto takeFolder = [&key] {
        const std::size_t slash = key.find('/');
        return slash == std::string_view::npos ? std::string_view()
                                               : std::exchange(key, key.substr(slash + 1)).substr(0, slash);
    };
    parts.resource = takeFolder();
    // Services and custom resources have one more level.
    if (parts.resource == "services" || parts.resource.find('.') != std::string_view::npos) takeFolder();
    parts.namespaceName = parts.resource == "namespaces" ? key : takeFolder();
    return parts;
}

const DecodedField* findField(const std::vector<DecodedField>& fields, FieldPath path) {
    const DecodedField* field = nullptr;
    for (const std::string_view name : path) {
        const auto& level = field ? field->children : fields;
        const auto found = std::ranges::find(level, name, &DecodedField::name);
        if (found == level.end()) return nullptr;
        field = &*found;
    }
    return field;
}

std::string fieldValue(const std::vector<DecodedField>& fields, FieldPath path) {
    const DecodedField* field = findField(fields, path);
    return field ? field->value : std::string();
}

FieldManager managerOfWrite(const DecodedValue& object, const DecodedValue& previous) {
    const DecodedField *now = findField(object.fields, {"metadata", "managedFields"}),
                       *old = findField(previous.fields, {"metadata", "managedFields"});
    FieldManager newest;
    if (!now || (!old && !deletionRequestTime(object).empty())) return newest;
    for (const DecodedField& entry : now->children) {
        if (old &&
            std::ranges::any_of(old->children, [&](const DecodedField& each) { return haveSameContent(each, entry); }))
            continue;
        if (const std::string time = fieldValue(entry.children, {"time"}); time >= newest.time)
            newest = {fieldValue(entry.children, {"manager"}), time};
    }
    return newest;
}

std::string deletionRequestTime(const DecodedValue& object) {
    absl::Time deadline;
    if (!absl::ParseTime(absl::RFC3339_sec, fieldValue(object.fields, {"metadata", "deletionTimestamp"}), &deadline,
                         nullptr))
        return {};
    const int grace =
        base::parseNumber<int>(fieldValue(object.fields, {"metadata", "deletionGracePeriodSeconds"})).value_or(0);
    return absl::FormatTime("%Y-%m-%dT%H:%M:%SZ", deadline - absl::Seconds(grace), absl::UTCTimeZone());
}

bool isTerminating(std::string_view value) {
    return !identifyValue(value).kind.empty() && !deletionRequestTime(decodeValue(value)).empty();
}

}  // namespace raftarium::inspect
