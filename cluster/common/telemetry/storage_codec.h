// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions convert the store's, the WAL's and the watch queues' telemetry to and from protocol messages. They
// are internal to the codec.
#pragma once

#include "cluster/common/telemetry/codec_parts.h"

namespace raftarium::telemetry {

void encode(const KeyChanged& change, v1::KeyChanged& out);
void encode(const KeyRead& read, v1::KeyRead& out);
void encode(const WalWritten& written, v1::WalWritten& out);
void encode(const BackendSaved& saved, v1::BackendSaved& out);
void encode(const WatcherAdvanced& advanced, v1::WatcherAdvanced& out);
void encode(const WatchQueue& queue, v1::WatchQueue& out);
void encode(const HeldBatch& held, v1::HeldBatch& out);
void encodeStorageState(const FullState& state, v1::FullState& out);

KeyChanged decode(const v1::KeyChanged& in);
KeyRead decode(const v1::KeyRead& in);
WalWritten decode(const v1::WalWritten& in);
BackendSaved decode(const v1::BackendSaved& in);
WatcherAdvanced decode(const v1::WatcherAdvanced& in);
WatchQueue decode(const v1::WatchQueue& in);
HeldBatch decode(const v1::HeldBatch& in);
void decodeStorageState(const v1::FullState& in, FullState& out);

inline base::Bytes bytesOf(const std::string& text) { return text.empty() ? base::Bytes() : base::Bytes(text); }

}  // namespace raftarium::telemetry
