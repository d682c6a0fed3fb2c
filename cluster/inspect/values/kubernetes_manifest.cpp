// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_manifest.h"

#include "cluster/common/base/byte_text.h"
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

// An operator would generate another password or an empty volume. A pod's ephemeral claim would only block the new pod.
bool holdsData(const DecodedValue& object) {
    const DecodedField* owners = findField(object.fields, {"metadata", "ownerReferences"});
    const auto isPod = [](const DecodedField& owner) { return fieldValue(owner.children, {"kind"}) == "Pod"; };
    if (object.apiVersion != "v1" || !owners) return false;
    return object.kind == "Secret" ||
           (object.kind == "PersistentVolumeClaim" && std::ranges::none_of(owners->children, isPod));
}

bool alwaysRestarts(const DecodedValue& pod) {
    return isOneOf(fieldValue(pod.fields, {"spec", "restartPolicy"}), {"", "Always"});
}

// Only the status records this, and a new object cannot have one.
bool hasFinished(const DecodedValue& object) {
    if (object.apiVersion == "v1" && object.kind == "Pod") {
        // Deleting a pod ends its containers, which does not mean that their work was done.
        const bool wasKilled = findField(object.fields, {"metadata", "deletionTimestamp"}) && alwaysRestarts(object);
        return !wasKilled && isOneOf(fieldValue(object.fields, {"status", "phase"}), {"Succeeded", "Failed"});
    }
    if (!object.apiVersion.starts_with("batch/") || object.kind != "Job") return false;
    const DecodedField* conditions = findField(object.fields, {"status", "conditions"});
    return findField(object.fields, {"status", "completionTime"}) ||
           (conditions && std::ranges::any_of(conditions->children, [](const DecodedField& each) {
                return fieldValue(each.children, {"status"}) == "True" &&
                       isOneOf(fieldValue(each.children, {"type"}),
                               {"Complete", "Failed", "SuccessCriteriaMet", "FailureTarget"});
            }));
}

// Deleting a namespace kills its pods, which can make their Jobs fail.
bool finishedByItself(const DecodedValue& object) {
    if (object.kind == "Job") return findField(object.fields, {"status", "completionTime"}) != nullptr;
    return hasFinished(object) && !findField(object.fields, {"metadata", "deletionTimestamp"});
}

void suspend(DecodedValue& job) {
    const auto spec = std::ranges::find(job.fields, "spec", &DecodedField::name);
    if (spec == job.fields.end()) return;
    std::erase_if(spec->children, [](const DecodedField& field) { return field.name == "suspend"; });
    spec->children.push_back({"suspend", DecodedField::Type::literal, "true", {}});
}

// For a server-side apply, the API server parses kubectl's JSON as YAML, in which these characters are not plain.
bool hasYamlControlCharacters(const std::string& yaml) {
    return std::ranges::any_of(FieldPath{"\\u007f", "\\u008", "\\u009", "\\ufffe", "\\uffff"},
                               [&](std::string_view escape) { return yaml.find(escape) != std::string::npos; });
}

// Returns the minor release of Kubernetes that stopped serving the object's API version, or 0. The list follows
// Kubernetes' "Deprecated API Migration Guide". Newer kinds have since reused some of these versions.
int removedIn(const DecodedValue& object) {
    struct Removal {
        std::string_view apiVersion;
        int minor;
        std::string_view kinds{};
    };
    constexpr Removal kRemovals[] = {
        {"apps/v1beta1", 16},
        {"apps/v1beta2", 16},
        {"admissionregistration.k8s.io/v1beta1", 22, " MutatingWebhookConfiguration ValidatingWebhookConfiguration "},
        {"certificates.k8s.io/v1beta1", 22, " CertificateSigningRequest "},
        {"networking.k8s.io/v1beta1", 22, " Ingress IngressClass "},
        {"rbac.authorization.k8s.io/v1beta1", 22},
        {"scheduling.k8s.io/v1beta1", 22, " PriorityClass "},
        {"storage.k8s.io/v1beta1", 22, " CSIDriver CSINode StorageClass VolumeAttachment "},
        {"autoscaling/v2beta1", 25},
        {"batch/v1beta1", 25},
        {"discovery.k8s.io/v1beta1", 25},
        {"node.k8s.io/v1beta1", 25},
        {"policy/v1beta1", 25},
        {"autoscaling/v2beta2", 26},
        {"flowcontrol.apiserver.k8s.io/v1beta1", 26},
        {"storage.k8s.io/v1beta1", 27, " CSIStorageCapacity "},
        {"flowcontrol.apiserver.k8s.io/v1beta2", 29},
        {"flowcontrol.apiserver.k8s.io/v1beta3", 32}};
    for (const Removal& each : kRemovals)
        if (each.apiVersion == object.apiVersion &&
            (each.kinds.empty() || each.kinds.find(" " + object.kind + " ") != std::string_view::npos))
            return each.minor;
    return 0;
}

std::optional<base::TextTemplate> reasonToSkip(std::string_view key, const DecodedValue& object) {
    const KubernetesKey parts = KubernetesKey::parse(key);
    const bool isBuiltIn = object.apiVersion == "v1" || object.apiVersion.find(".k8s.io/") != std::string::npos;
    if (object.format == ValueFormat::encrypted)
        return RAFTARIUM_TEXT("History", "Skipped, because the value is encrypted; export it as JSON instead");
    if (parts.isEvent() || parts.isLease() || isOneOf(parts.resource, {"ranges", "ipaddresses"}) ||
        (isBuiltIn && isOneOf(object.kind, {"Event", "Lease", "RangeAllocation", "IPAddress"})))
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

bool KubernetesManifest::add(std::string_view key, std::string_view value, const ObjectFate& fate) {
    DecodedValue object = decodeValue(value);
    const auto note = [&](base::TextTemplate reason, std::vector<base::TextValue> values = {}) {
        addNote(m_notes, {reason, std::move(values)}, key);
    };
    const bool isOwned = manifest::hasController(object), runs = manifest::isOneOf(object.kind, {"Job", "Pod"});
    auto reason = manifest::reasonToSkip(key, object);
    const DecodedValue later = decodeValue(runs ? fate.laterValue : "");
    // A later version that is still running proves that the work had not finished before.
    const bool mayHaveFinished = runs && fate.isDoubtful && (later.kind.empty() || manifest::hasFinished(later));
    const bool hasFinished = fate.isDoubtful ? manifest::finishedByItself(object) : manifest::hasFinished(object);
    if (!reason && runs && (hasFinished || manifest::finishedByItself(later)))
        reason = RAFTARIUM_TEXT("History", "Skipped, because the Job or Pod had finished, and would run again");
    if (!reason && mayHaveFinished && object.kind == "Pod" && !manifest::alwaysRestarts(object))
        reason = RAFTARIUM_TEXT("History", "Skipped, because the files do not show whether the Pod had finished");
    if (!reason && isOwned && !m_includeOwned && !manifest::holdsData(object))
        reason = RAFTARIUM_TEXT("History", "Skipped, because a controller owns the object and recreates it");
    if (reason) {
        note(*reason);
        return false;
    }

    if (isOwned && manifest::holdsData(object))
        note(RAFTARIUM_TEXT("History", "Exported although a controller owns it, because its data cannot be recreated"));
    if (const int minor = manifest::removedIn(object))
        note(RAFTARIUM_TEXT("History",
                            "Exported as {0}, which Kubernetes 1.{1} removed; convert it for a newer cluster"),
             {object.apiVersion, minor});
    if (const std::string volume = fieldValue(object.fields, {"spec", "volumeName"});
        object.kind == "PersistentVolumeClaim" && !volume.empty())
        m_claimedVolumes[std::string(key)] = volume;
    if (object.kind == "PersistentVolume") m_volumes.insert(fieldValue(object.fields, {"metadata", "name"}));
    if (mayHaveFinished && object.kind == "Job") {
        manifest::suspend(object);
        note(RAFTARIUM_TEXT(
            "History", "Exported with “suspend: true”, because the files do not show whether the Job had finished"));
    }
    manifest::removeServerFields(object);
    if (manifest::removeUnknown(object.fields))
        note(RAFTARIUM_TEXT("History", "Exported without the fields that are newer than this build’s schema"));
    const std::string comment =
        fate.isDoubtful ? "# Doubtful: the files do not prove this version, so it is a guess.\n" : "";
    const std::string& yaml = m_documents[{manifest::rankOf(object), std::string(key)}] = comment + valueAsYaml(object);
    if (manifest::hasYamlControlCharacters(yaml))
        note(RAFTARIUM_TEXT("History",
                            "Load this object with “kubectl create” instead, because a server-side apply rejects or "
                            "changes its control characters"));
    return true;
}

void KubernetesManifest::addNote(std::vector<Note>& notes, base::Text reason, std::string_view key) {
    constexpr std::size_t kNamedKeys = 10, kKeyBytes = 120;
    const auto known = std::ranges::find(notes, reason, &Note::reason);
    Note& note = known != notes.end() ? *known : notes.emplace_back(Note{std::move(reason)});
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
    std::vector<Note> notes = m_notes;
    for (const auto& [key, volume] : m_claimedVolumes)
        if (!m_volumes.contains(volume))
            addNote(notes,
                    {RAFTARIUM_TEXT("History",
                                    "This claim stays Pending, because it names its old volume. If that volume was "
                                    "retained, remove claimRef.uid from the volume. Otherwise, remove volumeName from "
                                    "the claim, which then gets an empty volume"),
                     {}},
                    key);
    std::vector<base::Text> texts;
    texts.reserve(notes.size() + 1);
    for (const Note& note : notes)
        texts.push_back({RAFTARIUM_TEXT("History", "{0} ({1}): {2}"), {note.reason, note.count, note.firstKeys}});
    if (!m_documents.empty())
        texts.push_back({RAFTARIUM_TEXT("History",
                                        "Load the file with “kubectl apply --server-side -f FILE”. Without that flag, "
                                        "kubectl rejects objects above 256 KiB."),
                         {}});
    return texts;
}

}  // namespace raftarium::inspect
