// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This source has the one instance of std::format's code. See packaging/cmake/header_wrappers/format.
#include <format>
#include <string_view>

#ifdef RAFTARIUM_EXTERN_FORMAT
template std::__format::_Sink_iter<char> std::__format::__do_vformat_to<char, 1>(std::__format::_Sink_iter<char>,
                                                                                 std::string_view,
                                                                                 std::format_context&);
#endif
