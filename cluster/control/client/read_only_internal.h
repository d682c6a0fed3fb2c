// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file makes a gRPC channel read-only. The check is part of the channel, so it covers every stub and every kind of
// call. It uses an allow-list, so an RPC that is added later is rejected until it is listed. Internal to this layer.
#pragma once

#include <grpcpp/channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/support/channel_arguments.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::client {

// The message of the PERMISSION_DENIED status with which a rejected call fails.
inline constexpr std::string_view kReadOnlyMessage = "the connection is read-only, so the request was not sent";

// The message for a read that is rejected only because the server would append it to its log.
inline constexpr std::string_view kLoggedReadMessage = "the request would add a log entry, so it was not sent";

// etcd passes AlarmList, AuthStatus and the reads of users and roles through Raft, so each of them adds a log entry.
// So does a successful Authenticate, which is always allowed because nothing can be read without a token.
enum class LoggedReads : std::uint8_t { allow, reject };

// Works like grpc::CreateCustomChannel(). The request of a rejected call never reaches the server.
std::shared_ptr<grpc::Channel> openReadOnlyChannel(const std::string& target,
                                                   const std::shared_ptr<grpc::ChannelCredentials>& credentials,
                                                   const grpc::ChannelArguments& arguments, LoggedReads loggedReads);

}  // namespace raftarium::client
