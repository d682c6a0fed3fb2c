// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is said on the supervisor's socket: one JSON object a line.
//
//   supervisor, first   {"supervisor":3,"cluster":"demo"}
//   client              {"op":"apply","by":"raftariumctl","action":{...}}   one request a connection
//                       with "user":"ada","password":"..." where the cluster checks users
//                       with "progress":true it is told how far that is, and may end it by shutting its side of the
//                       connection
//   supervisor          {"receipt":true}  once the action has taken effect, if the request had "receipt":true
//   supervisor          {"progress":{"done":200,"all":5000}}  any number of these, then
//   supervisor          {"ok":true,"outcome":{...}}
//   client              {"op":"done","by":"raftariumctl","action":{...},"error":"..."}   what it did without us, and
//                       why it failed, if it did: answered with "ok", and reported like what we did
//   client              {"op":"client","event":{...}}         a named client's status, which is sent to all subscribers
//   client              {"op":"status"} {"op":"held"}         answered with "status":{...}, "messages":[...]
//                       {"error":{"code":"notFound","text":"there is no node ..."}}
//   client              {"op":"mark"}                         answered with "marker":{...}, see event_marker.h
//   client              "past", "rewind", "deleteBranch", "renameBranch", "save": see rewind_protocol.h
//   client              {"op":"subscribe"}                    then, until the cluster is stopped:
//   supervisor          {"event":{...}}: a TraceRecord of trace.proto in protobuf's JSON form
//   subscriber          {"echo":true}                         comes back after the events that were sent before it
//
// Raise kSupervisorProtocol with every change, because both sides must have the same version. Only the greeting and
// kStopRequest never change, so that any version can stop any other.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/controller.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

inline constexpr int kSupervisorProtocol = 3;
inline constexpr char kStopRequest[] = R"({"op":"apply","by":"raftariumctl","action":{"action":"stopAll"}})";
inline constexpr char kEchoLine[] = R"({"echo":true})";

const char* processStateName(observe::ProcessState state);

nlohmann::json clockToJson(const clock::ClusterClock& clock);  // null for real time
nlohmann::json statusToJson(const ClusterStatus& status);
base::Result<ClusterStatus> statusFromJson(const nlohmann::json& object);
nlohmann::json outcomeToJson(const ActionOutcome& outcome);
base::Result<ActionOutcome> outcomeFromJson(const nlohmann::json& object);
nlohmann::json keyToJson(const observe::MessageKey& key);
nlohmann::json messagesToJson(const std::vector<observe::Message>& messages);
base::Result<std::vector<observe::Message>> messagesFromJson(const nlohmann::json& array);

base::Result<EventMarker> markerFromJson(const nlohmann::json& object);

std::string encodeEvent(const observe::Event& event);  // a process change or an action taken
std::optional<observe::Event> decodeEvent(const std::string& line);

std::string greeting(const std::string& cluster);
// Errc::unimplemented: a supervisor of another version.
base::Status checkGreeting(const std::string& line, const std::string& cluster);

// Does what a request asks and gives the answer. A bad request gets an error and changes nothing.
struct Asked {
    // Does an action for the program `by`; called on the caller's thread.
    std::function<base::Result<ActionOutcome>(const Action& action, const std::string& by)> apply;
    // That program has done it by itself.
    std::function<void(const Action& action, const std::string& by, const std::optional<std::string>& error)> done;
};
std::string answer(Cluster& cluster, const std::string& request, const Asked& asked);
bool isSubscription(const std::string& request);
// An answer, or the error in it.
base::Result<nlohmann::json> readAnswer(const std::string& line);

std::string toLine(const nlohmann::json& object);  // bytes that are not UTF-8 are replaced

}  // namespace raftarium::control
