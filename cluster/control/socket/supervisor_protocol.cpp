// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/socket/supervisor_protocol.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/engine.h"
#include "cluster/control/progress.h"
#include "cluster/control/socket/rewind_protocol.h"
#include "cluster/control/socket/text_json.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/spec_file.h"
#include "proto/raftarium/trace.pb.h"

#include <google/protobuf/util/json_util.h>
#include <nlohmann/json.hpp>

#include <array>
#include <memory>
#include <utility>

namespace raftarium::control {
namespace {

using base::Errc;
using nlohmann::json;
using observe::ProcessState;

constexpr std::array<std::pair<Errc, const char*>, 13> kCodes{{{Errc::invalidArgument, "invalidArgument"},
                                                               {Errc::notFound, "notFound"},
                                                               {Errc::exists, "exists"},
                                                               {Errc::outOfRange, "outOfRange"},
                                                               {Errc::unavailable, "unavailable"},
                                                               {Errc::timeout, "timeout"},
                                                               {Errc::ioError, "ioError"},
                                                               {Errc::corruption, "corruption"},
                                                               {Errc::noSpace, "noSpace"},
                                                               {Errc::aborted, "aborted"},
                                                               {Errc::unimplemented, "unimplemented"},
                                                               {Errc::internal, "internal"},
                                                               {Errc::needsConfirmation, "needsConfirmation"}}};

constexpr std::array<std::pair<ProcessState, const char*>, 5> kStates{{{ProcessState::stopped, "stopped"},
                                                                       {ProcessState::starting, "starting"},
                                                                       {ProcessState::running, "running"},
                                                                       {ProcessState::paused, "paused"},
                                                                       {ProcessState::unreachable, "unreachable"}}};

std::string errorLine(const base::Error& error) {
    const char* name = "internal";
    for (const auto& [code, text] : kCodes) {
        if (code == error.code) name = text;
    }
    json object = {{"code", name}, {"text", error.text}};
    if (error.said) object["said"] = textToJson(*error.said);
    return toLine({{"error", std::move(object)}});
}

ProcessState stateOf(const std::string& name) {
    for (const auto& [state, text] : kStates) {
        if (name == text) return state;
    }
    return ProcessState::stopped;
}

json linkToJson(const observe::LinkFaults& link) {
    return {{"from", base::hexId(link.from)},
            {"to", base::hexId(link.to)},
            {"cut", link.cut},
            {"delayNs", link.delayNs},
            {"jitterNs", link.jitterNs},
            {"dropShare", link.dropShare},
            {"duplicateShare", link.duplicateShare},
            {"hold", link.hold}};
}

observe::LinkFaults linkFromJson(const json& object) {
    observe::LinkFaults link;
    link.from = base::parseHexId(object.at("from").get<std::string>()).value_or(0);
    link.to = base::parseHexId(object.at("to").get<std::string>()).value_or(0);
    link.cut = object.at("cut").get<bool>();
    link.delayNs = object.at("delayNs").get<std::int64_t>();
    link.jitterNs = object.at("jitterNs").get<std::int64_t>();
    link.dropShare = object.at("dropShare").get<double>();
    link.duplicateShare = object.at("duplicateShare").get<double>();
    link.hold = object.at("hold").get<bool>();
    return link;
}

observe::MessageKey keyFromJson(const json& object) {
    return {base::parseHexId(object.at("sender").get<std::string>()).value_or(0),
            object.at("incarnation").get<std::uint64_t>(), object.at("counter").get<std::uint64_t>()};
}

json messageToJson(const observe::Message& message) {
    return {{"key", keyToJson(message.key)},
            {"kind", static_cast<int>(message.kind)},
            {"type", message.type},
            {"from", base::hexId(message.from)},
            {"to", base::hexId(message.to)},
            {"term", message.term},
            {"logTerm", message.logTerm},
            {"index", message.index},
            {"commit", message.commit},
            {"entries", message.entryCount},
            {"firstEntry", message.firstEntry},
            {"bytes", message.bytes}};
}

observe::Message messageFromJson(const json& object) {
    observe::Message message;
    message.key = keyFromJson(object.at("key"));
    message.kind = static_cast<observe::MessageKind>(object.at("kind").get<int>());
    message.type = object.at("type").get<std::uint8_t>();
    message.from = base::parseHexId(object.at("from").get<std::string>()).value_or(0);
    message.to = base::parseHexId(object.at("to").get<std::string>()).value_or(0);
    message.term = object.at("term").get<std::uint64_t>();
    message.logTerm = object.at("logTerm").get<std::uint64_t>();
    message.index = object.at("index").get<std::uint64_t>();
    message.commit = object.at("commit").get<std::uint64_t>();
    message.entryCount = object.at("entries").get<std::uint32_t>();
    message.firstEntry = object.at("firstEntry").get<std::uint64_t>();
    message.bytes = object.at("bytes").get<std::uint32_t>();
    return message;
}

}  // namespace

const char* processStateName(ProcessState state) {
    for (const auto& [known, text] : kStates) {
        if (known == state) return text;
    }
    return "stopped";
}

std::string toLine(const json& object) { return object.dump(-1, ' ', false, json::error_handler_t::replace) + "\n"; }

json keyToJson(const observe::MessageKey& key) {
    return {{"sender", base::hexId(key.sender)}, {"incarnation", key.incarnation}, {"counter", key.counter}};
}

json messagesToJson(const std::vector<observe::Message>& messages) {
    json out = json::array();
    for (const observe::Message& message : messages) out.push_back(messageToJson(message));
    return out;
}

base::Result<std::vector<observe::Message>> messagesFromJson(const json& array) {
    try {
        std::vector<observe::Message> out;
        for (const json& object : array) out.push_back(messageFromJson(object));
        return out;
    } catch (const json::exception& error) {
        return base::sayError(
            Errc::internal, {RAFTARIUM_TEXT("Control", "cannot read the supervisor's response: {0}"), {error.what()}});
    }
}

json outcomeToJson(const ActionOutcome& outcome) {
    json notes = json::array();
    for (const base::Text& note : outcome.fileNotes) notes.push_back(textToJson(note));
    return {{"notes", std::move(notes)},          {"node", outcome.node},      {"revision", outcome.revision},
            {"keyDeleted", outcome.keyDeleted},   {"keys", outcome.keys},      {"sentOnce", outcome.sentOnce},
            {"keysSkipped", outcome.keysSkipped}, {"noEvent", outcome.noEvent}};
}

base::Result<ActionOutcome> outcomeFromJson(const json& object) {
    try {
        std::vector<base::Text> notes;
        for (const json& note : object.at("notes"))
            if (auto text = textFromJson(note)) notes.push_back(std::move(*text));
        return ActionOutcome{object.at("node").get<std::string>(),
                             object.at("revision").get<std::int64_t>(),
                             object.at("keyDeleted").get<bool>(),
                             object.at("keys").get<std::int64_t>(),
                             object.at("sentOnce").get<std::int64_t>(),
                             object.at("keysSkipped").get<std::int64_t>(),
                             object.at("noEvent").get<bool>(),
                             std::move(notes)};
    } catch (const json::exception& error) {
        return base::sayError(
            Errc::internal, {RAFTARIUM_TEXT("Control", "cannot read the supervisor's response: {0}"), {error.what()}});
    }
}

json clockToJson(const clock::ClusterClock& clock) {
    if (!clock.isShared()) return nullptr;
    const clock::ClockState state = clock.state();
    return {{"running", state.running}, {"speed", state.speed}, {"seconds", clock.seconds()}};
}

json statusToJson(const ClusterStatus& status) {
    json nodes = json::array();
    for (const NodeStatus& node : status.nodes) {
        nodes.push_back({{"name", node.spec.name},
                         {"id", base::hexId(node.spec.id)},
                         {"state", processStateName(node.process)},
                         {"engine", engineOf(node.spec.engine).name},
                         {"version", node.version},
                         {"pid", node.pid},
                         {"text", node.text},
                         {"message", node.message},
                         {"clientUrl", node.spec.clientUrl()},
                         {"peerUrl", node.spec.peerUrl()},
                         {"adminSocket", node.spec.adminSocket},
                         {"dataDir", node.spec.dataDir},
                         {"disk", {{"syncDelayNs", node.disk.syncDelayNs}, {"failNext", node.disk.failNext}}},
                         {"logFile", node.logFile}});
    }
    json faults = json::array();
    for (const observe::LinkFaults& link : status.faults) faults.push_back(linkToJson(link));
    return {{"name", status.spec.name},
            {"directory", status.spec.directory},
            {"running", status.running},
            {"problem", status.problem},
            {"diskBytes", status.diskBytes},
            {"spec", status.spec.nodes.empty() ? json(nullptr) : json::parse(encodeSpec(status.spec))},
            {"nodes", nodes},
            {"clock", clockToJson(*status.clock)},
            {"faults", faults}};
}

base::Result<ClusterStatus> statusFromJson(const json& object) {
    try {
        ClusterStatus status;
        auto spec = decodeSpec(object.at("spec").dump(), object.at("directory").get<std::string>());
        if (!spec) return spec.error();
        status.spec = std::move(*spec);
        status.running = object.at("running").get<bool>();
        status.problem = object.at("problem").get<std::string>();
        status.diskBytes = object.at("diskBytes").get<std::uint64_t>();
        const json& nodes = object.at("nodes");
        if (nodes.size() != status.spec.nodes.size())
            return base::sayError(Errc::internal,
                                  {RAFTARIUM_TEXT("Control", "the supervisor's response is inconsistent"), {}});
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            status.spec.nodes[i].adminSocket = nodes[i].at("adminSocket").get<std::string>();
            if (status.spec.joined && !status.spec.nodes[i].isForeign())
                status.spec.nodes[i].clientUrls = {nodes[i].at("clientUrl").get<std::string>()};
            status.nodes.push_back({status.spec.nodes[i], stateOf(nodes[i].at("state").get<std::string>()),
                                    nodes[i].at("pid").get<int>(), nodes[i].at("text").get<std::string>(),
                                    nodes[i].at("logFile").get<std::string>()});
            NodeStatus& node = status.nodes.back();
            nodes[i].at("version").get_to(node.version);
            nodes[i].at("message").get_to(node.message);
            nodes[i].at("disk").at("syncDelayNs").get_to(node.disk.syncDelayNs);
            nodes[i].at("disk").at("failNext").get_to(node.disk.failNext);
            if (nodes[i].contains("said")) node.said = textFromJson(nodes[i]["said"]).value_or(base::Text());
        }
        for (const json& link : object.at("faults")) status.faults.push_back(linkFromJson(link));
        return status;
    } catch (const json::exception& error) {
        return base::sayError(
            Errc::internal, {RAFTARIUM_TEXT("Control", "cannot read the supervisor's response: {0}"), {error.what()}});
    }
}

base::Result<EventMarker> markerFromJson(const json& object) {
    try {
        EventMarker marker{object.at("stampNs").get<observe::TimeNs>()};
        for (const json& node : object.at("nodes"))
            marker.nodes[node.at("id").get<observe::NodeId>()] = {
                node.at("pid").get<int>(), node.at("running").get<bool>(), node.at("lastEvent").get<std::uint64_t>(),
                node.at("openCalls").get<std::uint64_t>()};
        return marker;
    } catch (const json::exception& error) {
        return base::Error{Errc::corruption, std::string("the supervisor sent a malformed marker: ") + error.what()};
    }
}

std::string encodeEvent(const observe::Event& event) {
    trace::v1::TraceRecord record;
    std::string text;
    RAFTARIUM_CHECK(telemetry::encodeSupervisorEvent(event, record));
    if (!google::protobuf::util::MessageToJsonString(record, &text).ok()) return {};
    return "{\"event\":" + text + "}\n";
}

std::optional<observe::Event> decodeEvent(const std::string& line) {
    const json object = base::parseLimitedJson<json>(line);
    if (!object.is_object() || !object.contains("event")) return std::nullopt;
    trace::v1::TraceRecord record;
    google::protobuf::util::JsonParseOptions options;
    options.ignore_unknown_fields = true;
    const std::string text = object["event"].dump(-1, ' ', false, json::error_handler_t::replace);
    observe::Event event;
    if (!google::protobuf::util::JsonStringToMessage(text, &record, options).ok() ||
        !telemetry::decodeSupervisorEvent(record, event))
        return std::nullopt;
    return event;
}

namespace {

json markerToJson(const EventMarker& marker) {
    json nodes = json::array();
    for (const auto& [id, node] : marker.nodes)
        nodes.push_back({{"id", id},
                         {"pid", node.pid},
                         {"running", node.isRunning},
                         {"lastEvent", node.lastEvent},
                         {"openCalls", node.openCalls}});
    return {{"stampNs", marker.stampNs}, {"nodes", std::move(nodes)}};
}

// As people get it with -w json, and the texts as data.
json statusForOthers(const ClusterStatus& status) {
    json object = statusToJson(status);
    for (std::size_t i = 0; i < status.nodes.size(); ++i) {
        const base::Text& said = status.nodes[i].said;
        if (*said.pattern.source != 0) object["nodes"][i]["said"] = textToJson(said);
    }
    return object;
}

}  // namespace

std::string greeting(const std::string& cluster) {
    return toLine({{"supervisor", kSupervisorProtocol}, {"cluster", cluster}});
}

base::Status checkGreeting(const std::string& line, const std::string& cluster) {
    const json object = base::parseLimitedJson<json>(line);
    if (!object.is_object() || !object.contains("supervisor") || object.value("cluster", json("")) != cluster) {
        return base::sayError(
            Errc::unavailable,
            {RAFTARIUM_TEXT("Control",
                            "the process listening on the socket of cluster {0} is not that cluster's supervisor"),
             {cluster}});
    }
    if (object["supervisor"] == kSupervisorProtocol) return {};
    return base::sayError(Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control",
                                          "cluster {0} is supervised by another version of Raftarium: stop it with "
                                          "'raftariumctl cluster stop --cluster {0}', then start it again"),
                           {cluster}});
}

bool isSubscription(const std::string& request) {
    const json object = base::parseLimitedJson<json>(request);
    return object.is_object() && object.value("op", json("")) == "subscribe";
}

std::string answer(Cluster& cluster, const std::string& request, const Asked& asked) {
    const json object = base::parseLimitedJson<json>(request);
    if (!object.is_object()) return errorLine({Errc::invalidArgument, "a request must be a JSON object"});
    try {
        const auto op = object.at("op").get<std::string>();
        const client::Receipt::Scope scope(object.value("receipt", false) ? client::Receipt::current()
                                                                          : client::Receipt());
        if (op == "status") return toLine({{"ok", true}, {"status", statusForOthers(cluster.status())}});
        if (op == "apply") {
            auto action = actionFromJson(object.at("action"));
            if (!action) return errorLine(action.error());
            const ActingAs caller({object.value("user", std::string()), object.value("password", std::string())});
            std::optional<ProgressTold> silent;
            if (!object.value("progress", false)) silent.emplace(Progress());
            const auto outcome = asked.apply(*action, object.value("by", std::string()));
            return outcome ? toLine({{"ok", true}, {"outcome", outcomeToJson(*outcome)}}) : errorLine(outcome.error());
        }
        if (op == "done") {
            const auto action = actionFromJson(object.at("action"));
            if (!action) return errorLine(action.error());
            const std::string error = object.value("error", std::string());
            asked.done(*action, object.value("by", std::string()), error.empty() ? std::nullopt : std::optional(error));
            return toLine({{"ok", true}});
        }
        if (op == "client") {
            const auto event = decodeEvent(request);
            if (!event || !std::holds_alternative<telemetry::Shared<telemetry::ClientStatus>>(event->kind))
                return errorLine({Errc::invalidArgument, "the event must be a client's status"});
            cluster.reportClient(*event);
            return toLine({{"ok", true}});
        }
        if (op == "stamp")
            return toLine({{"ok", true}, {"stampNs", cluster.stampClientEvent(object.value("request", false))}});
        if (op == "mark") return toLine({{"ok", true}, {"marker", markerToJson(cluster.markEvents())}});
        if (op == "clock") return toLine({{"ok", true}, {"file", cluster.clock()->path()}});
        if (op == "held") {
            const auto messages = cluster.held();
            return messages ? toLine({{"ok", true}, {"messages", messagesToJson(*messages)}})
                            : errorLine(messages.error());
        }
        if (const auto response = answerRewindRequest(cluster, object))
            return *response ? toLine(**response) : errorLine(response->error());
        return errorLine(
            {Errc::unimplemented, "the supervisor does not support the operation \"" + op.substr(0, 40) + "\""});
    } catch (const json::exception& error) {
        return errorLine({Errc::invalidArgument, std::string("bad request: ") + error.what()});
    }
}

base::Result<json> readAnswer(const std::string& line) {
    json object = base::parseLimitedJson<json>(line);
    if (object.is_object() && object.contains("ok")) return object;
    if (!object.is_object() || !object.contains("error") || !object["error"].is_object() ||
        !object["error"].value("text", json("")).is_string() || !object["error"].value("code", json("")).is_string()) {
        return base::sayError(Errc::internal, {RAFTARIUM_TEXT("Control", "cannot read the supervisor's response"), {}});
    }
    base::Error error{Errc::internal, object["error"].value("text", std::string("unknown error"))};
    error.api = static_cast<int>(base::apiErrorNamed(error.text));
    const std::string name = object["error"].value("code", std::string());
    for (const auto& [code, text] : kCodes) {
        if (name == text) error.code = code;
    }
    try {
        if (object["error"].contains("said")) {
            if (auto said = textFromJson(object["error"]["said"]))
                error.said = std::make_shared<const base::Text>(std::move(*said));
        }
    } catch (const json::exception&) {  // the English text is there
    }
    return error;
}

}  // namespace raftarium::control
