// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/command_fields.h"

#include "cluster/control/action/action_words.h"

#include <type_traits>

namespace raftarium::lesson {
namespace {

// This is a visitor for control::describe().
struct FieldCollector : control::NoFields {
    CommandFields& out;

    explicit FieldCollector(CommandFields& fields) : out(fields) {}
    void addNode(std::string& field) {
        out.strings.push_back(&field);
        out.nodes.push_back(&field);
    }

    void node(const char*, const char*, std::string& field) { addNode(field); }
    void nodeOption(const char*, const char*, const char*, std::string& field) { addNode(field); }
    void name(const char*, const char*, std::string& field) { out.strings.push_back(&field); }
    void bytes(const char*, const char*, std::string& field) { out.strings.push_back(&field); }
    void time(const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void timeOption(const char*, const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void numberOption(const char*, const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void share(const char*, const char*, double& field) { out.numbers.emplace_back(&field); }
    void groups(const char*, const char*, std::vector<std::vector<std::string>>& all) {
        for (std::vector<std::string>& group : all)
            for (std::string& field : group) addNode(field);
    }
    void held(const char*, const char*, control::HeldName& message) {
        addNode(message.node);
        out.numbers.insert(out.numbers.end(), {&message.counter, &message.incarnation});
    }
    void pace(const char*, const char*, control::PaceSpec& field) {
        out.numbers.insert(out.numbers.end(), {&field.heartbeatMs, &field.electionMs, &field.linkDelayMs});
    }
    void keys(const char*, const char*, std::vector<control::KeySet>& sets) {
        for (control::KeySet& set : sets) out.strings.push_back(&set.key);
    }
};

struct RequestFieldCollector {
    CommandFields& out;

    void add(std::initializer_list<std::string*> strings, std::initializer_list<std::int64_t*> numbers = {}) const {
        out.strings.insert(out.strings.end(), strings);
        out.numbers.insert(out.numbers.end(), numbers.begin(), numbers.end());
    }

    void operator()(requests::Put& put) const { add({&put.key, &put.value, &put.leaseId}); }
    void operator()(requests::Get& get) const { add({&get.key}, {&get.revision}); }
    void operator()(requests::Delete& del) const { add({&del.keys.key}); }
    void operator()(requests::Txn& txn) const {
        for (auto& [key, value] : txn.writes) add({&key, &value});
        if (txn.compare) add({&txn.compare->first}, {&txn.compare->second});
    }
    void operator()(requests::Fill& fill) const { add({&fill.prefix}, {&fill.count, &fill.bytes}); }
    void operator()(requests::Grant& grant) const { add({}, {&grant.seconds}); }
    void operator()(requests::Renew& renew) const { add({&renew.leaseId}); }
    void operator()(requests::Compact& compact) const { add({}, {&compact.revision}); }
    void operator()(requests::Save& save) const { add({&save.file}); }
    void operator()(requests::Watch& watch) const { add({&watch.keys.key}, {&watch.revision}); }
    void operator()(requests::ControlWatch& watch) const { add({&watch.name}, {&watch.count}); }
    void operator()(requests::AddRole& role) const { add({&role.name, &role.keys.key}); }
    void operator()(requests::AddUser& user) const { add({&user.name, &user.password, &user.role}); }
    void operator()(requests::Size&) const {}
    void operator()(requests::SetAuth&) const {}
};

}  // namespace

CommandFields::CommandFields(CommandBody& body) {
    if (auto* action = std::get_if<control::Action>(&body)) {
        FieldCollector collector(*this);
        std::visit([&collector](auto& kind) { control::describe(kind, collector); },
                   static_cast<control::ActionVariant&>(*action));
    } else if (auto* play = std::get_if<PlaySchedule>(&body)) {
        numbers = {&play->steps};
    } else if (auto* request = std::get_if<ClientRequest>(&body)) {
        nodes = {&request->node};
        strings = {&request->node, &request->asUser, &request->password, &request->client};
        std::visit(RequestFieldCollector{*this}, request->body);
    }
}

double CommandFields::number(std::size_t index) const {
    return std::visit([](const auto* field) { return static_cast<double>(*field); }, numbers[index]);
}

void CommandFields::setNumber(std::size_t index, double value) const {
    std::visit([value](auto* field) { *field = static_cast<std::remove_pointer_t<decltype(field)>>(value); },
               numbers[index]);
}

}  // namespace raftarium::lesson
