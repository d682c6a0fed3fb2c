// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// callWithReceipt() makes a unary call that asks the node for a receipt. It is internal to this layer.
#pragma once

#include "cluster/control/client/receipt.h"

#include <google/protobuf/message.h>
#include <grpcpp/channel.h>
#include <grpcpp/client_context.h>

#include <memory>

namespace raftarium::client {

// Calls the unary method that takes `request`, and confirms `receipt` once the node has admitted the request.
grpc::Status callWithReceipt(const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext& context,
                             const google::protobuf::Message& request, google::protobuf::Message& response,
                             const Receipt& receipt);

}  // namespace raftarium::client
