// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file makes a gRPC channel read-only. The check is part of the channel, so it covers every stub and every kind of
// call. It uses an allow-list, so an RPC that is added later is rejected until it is listed. Internal to this layer.
#pragma once

#include <grpcpp/channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/support/channel_arguments.h>

#include <memory>
#include <string>
#include <string_view>

namespace raftarium::client {

// The message of the PERMISSION_DENIED status with which a rejected call fails.
inline constexpr std::string_view kReadOnlyMessage = "the connection is read-only, so the request was not sent";

// Works like grpc::CreateCustomChannel(). The request of a rejected call never reaches the server.
std::shared_ptr<grpc::Channel> openReadOnlyChannel(const std::string& target,
                                                   const std::shared_ptr<grpc::ChannelCredentials>& credentials,
                                                   const grpc::ChannelArguments& arguments);

}  // namespace raftarium::client
