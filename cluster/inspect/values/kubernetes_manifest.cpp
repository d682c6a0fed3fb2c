// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_manifest.h"

#include "cluster/base/byte_text.h"
#include "cluster/inspect/values/kubernetes_object.h"
#include "cluster/inspect/values/value_format.h"

#include <algorithm>

namespace raftarium::inspect {

namespace manifest {
namespace {

using Fields = std::vector<DecodedField>;

bool isOneOf(std::string_view name, FieldPath names) { return std::ranges::find(names, name) != names.end(); }

std::size_t rankOf(const DecodedValue& object) {
    // The empty name represents all other kinds. The kinds after it could reject the others.
    constexpr std::string_view kOrder[] = {"Namespace",
                                           "CustomResourceDefinition",
                                           "PriorityClass",
                                           "RuntimeClass",
                                           "StorageClass",
                                           "IngressClass",
                                           "NetworkPolicy",
                                           "LimitRange",
                                           "ServiceAccount",
                                           "Secret",
                                           "ConfigMap",
                                           "PersistentVolume",
                                           "PersistentVolumeClaim",
                                           "ClusterRole",
                                           "ClusterRoleBinding",
                                           "Role",
                                           "RoleBinding",
                                           "Service",
                                           "",
                                           "HorizontalPodAutoscaler",
                                           "Ingress",
                                           "ResourceQuota",
                                           "APIService",
                                           "ValidatingAdmissionPolicyBinding",
                                           "MutatingWebhookConfiguration",
                                           "ValidatingWebhookConfiguration"};
    const auto* found = std::ranges::find(kOrder, object.kind);
    return static_cast<std::size_t>(
        (found != std::end(kOrder) ? found : std::ranges::find(kOrder, std::string_view())) - std::begin(kOrder));
}

// Removes fields of a map by name, or items of a list by value.
void remove(Fields& fields, FieldPath path, FieldPath names) {
    Fields *parent = nullptr, *level = &fields;
    for (const std::string_view name : path) {
        const auto found = std::ranges::find(*level, name, &DecodedField::name);
        if (found == level->end()) return;
        parent = std::exchange(level, &found->children);
    }
    std::erase_if(*level, [&](const DecodedField& field) {
        return isOneOf(field.name.empty() ? field.value : field.name, names);
    });
    if (parent && level->empty())
        std::erase_if(*parent, [&](const DecodedField& field) { return field.name == *std::prev(path.end()); });
}

bool removeUnknown(Fields& fields) {
    bool removed = std::erase_if(fields, [](const DecodedField& field) { return field.notInSchema; }) > 0;
    for (DecodedField& field : fields) removed = removeUnknown(field.children) || removed;
    return removed;
}

void removeServerFields(DecodedValue& object) {
    Fields& fields = object.fields;
    const std::string type = object.apiVersion + " " + object.kind;
    remove(fields, {}, {"status"});
    // An owner gets a new UID, so the garbage collector would delete an object that kept its references.
    remove(fields, {"metadata"},
           {"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp",
            "deletionGracePeriodSeconds", "managedFields", "selfLink", "ownerReferences"});
    remove(fields, {"metadata", "finalizers"}, {"foregroundDeletion", "orphan", "batch.kubernetes.io/job-tracking"});
    remove(fields, {"metadata", "annotations"},
           {"kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision",
            "pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller",
            "kubernetes.io/service-account.uid"});
    if (type == "v1 Service" && fieldValue(fields, {"spec", "clusterIP"}) != "None")
        remove(fields, {"spec"}, {"clusterIP", "clusterIPs"});
    if (type == "v1 Pod") remove(fields, {"spec"}, {"nodeName", "ephemeralContainers"});
    if (type == "v1 PersistentVolume") remove(fields, {"spec", "claimRef"}, {"uid", "resourceVersion"});
    if (type == "v1 Secret" && fieldValue(fields, {"type"}) == "kubernetes.io/service-account-token")
        remove(fields, {"data"}, {"token"});
    if (type != "batch/v1 Job" || fieldValue(fields, {"spec", "manualSelector"}) == "true") return;
    const FieldPath labels{"controller-uid", "batch.kubernetes.io/controller-uid"};
    remove(fields, {"spec"}, {"selector"});
    remove(fields, {"metadata", "labels"}, labels);
    remove(fields, {"spec", "template", "metadata", "labels"}, labels);
}

bool hasController(const DecodedValue& object) {
    if (object.kind == "ConfigMap" && fieldValue(object.fields, {"metadata", "name"}) == "kube-root-ca.crt")
        return true;
    if (findField(object.fields, {"metadata", "labels", "endpoints.kubernetes.io/managed-by"}) ||
        findField(object.fields, {"metadata", "annotations", "endpoints.kubernetes.io/last-change-trigger-time"}))
        return true;
    const DecodedField* owners = findField(object.fields, {"metadata", "ownerReferences"});
    return owners && std::ranges::any_of(owners->children, [](const DecodedField& owner) {
               return fieldValue(owner.children, {"controller"}) == "true";
           });
}

std::optional<base::TextTemplate> reasonToSkip(std::string_view key, const DecodedValue& object) {
    const KubernetesKey parts = KubernetesKey::parse(key);
    if (object.format == ValueFormat::encrypted)
        return RAFTARIUM_TEXT("History", "Skipped, because the value is encrypted; export it as JSON instead");
    if (parts.isEvent() || parts.isLease() || isOneOf(parts.resource, {"ranges", "ipaddresses"}))
        return RAFTARIUM_TEXT("History",
                              "Skipped, because Kubernetes maintains events, leases and address allocations itself");
    if (object.kind.empty())
        return RAFTARIUM_TEXT("History",
                              "Skipped, because the value is not a Kubernetes object; export it as JSON instead");
    if (isOneOf(object.apiVersion,
                {"apiextensions.k8s.io/v1beta1", "apiregistration.k8s.io/v1beta1", "extensions/v1beta1"}))
        return RAFTARIUM_TEXT("History",
                              "Skipped, because the object is stored as v1beta1, which the API server no longer "
                              "accepts; reinstall it from its source first");
    const auto isNumbered = [](const DecodedField& field) {
        return !field.notInSchema && field.name.find_first_not_of("0123456789") == std::string::npos;
    };
    if (!findField(object.fields, {"metadata", "name"}) || std::ranges::any_of(object.fields, isNumbered))
        return RAFTARIUM_TEXT("History",
                              "Skipped, because this build cannot decode the object; export it as JSON instead");
    return std::nullopt;
}

}  // namespace
}  // namespace manifest

bool KubernetesManifest::add(std::string_view key, std::string_view value) {
    DecodedValue object = decodeValue(value);
    auto reason = manifest::reasonToSkip(key, object);
    if (!reason && !m_includeOwned && manifest::hasController(object))
        reason = RAFTARIUM_TEXT("History", "Skipped, because a controller owns the object and recreates it");
    if (reason) {
        addNote(*reason, key);
        return false;
    }
    manifest::removeServerFields(object);
    if (manifest::removeUnknown(object.fields))
        addNote(RAFTARIUM_TEXT("History", "Exported without the fields that are newer than this build’s schema"), key);
    m_documents[{manifest::rankOf(object), std::string(key)}] = valueAsYaml(object);
    return true;
}

void KubernetesManifest::addNote(base::TextTemplate reason, std::string_view key) {
    constexpr std::size_t kNamedKeys = 3, kKeyBytes = 120;
    const auto known = std::ranges::find(m_notes, reason, &Note::reason);
    Note& note = known != m_notes.end() ? *known : m_notes.emplace_back(Note{reason});
    if (++note.count <= kNamedKeys) note.firstKeys += (note.count > 1 ? ", " : "") + base::byteTextEnds(key, kKeyBytes);
    if (note.count == kNamedKeys + 1) note.firstKeys += ", …";
}

base::Status KubernetesManifest::write(const std::function<base::Status(const std::string&)>& sink) const {
    const char* separator = "";
    for (const auto& [place, yaml] : m_documents)
        if (auto written = sink(std::exchange(separator, "---\n") + yaml); !written) return written;
    return {};
}

std::vector<base::Text> KubernetesManifest::notes() const {
    std::vector<base::Text> texts;
    texts.reserve(m_notes.size());
    for (const Note& note : m_notes)
        texts.push_back(
            {RAFTARIUM_TEXT("History", "{0} ({1}): {2}"), {base::Text{note.reason, {}}, note.count, note.firstKeys}});
    return texts;
}

}  // namespace raftarium::inspect
