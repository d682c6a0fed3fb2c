// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
#pragma once
#include "cluster/common/base/left.h"
