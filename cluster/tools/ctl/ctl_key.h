// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What get, put and del are told, on the command line and in the lines of a transaction.
#pragma once

#include "cluster/control/client/txn.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <string>

namespace raftarium::tools {

struct KeyRange {
    Words words;
    bool prefix = false, fromKey = false;
    void add(CLI::App* command);
};

// Each: add() gives the command its arguments and flags, request() says what was asked for, or what is wrong.
struct GetArguments {
    KeyRange range;
    std::string consistency = "l", order, sortBy;
    client::RangeOptions options;
    bool valuesOnly = false;

    void add(CLI::App* command);
    base::Result<client::TxnGet> request() const;
};

struct PutArguments {
    Words words;  // without the second, the value is to be had elsewhere
    std::string lease;
    client::PutOptions options;

    void add(CLI::App* command);
    base::Result<client::TxnPut> request() const;
};

struct DeleteArguments {
    KeyRange range;
    bool prevKv = false, isRange = false;

    void add(CLI::App* command);
    base::Result<client::TxnDelete> request() const;
};

}  // namespace raftarium::tools
