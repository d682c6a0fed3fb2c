# SPDX-License-Identifier: Apache-2.0
"""Compares QR codes with those of the qrcode package. Each line of input has the bytes in hex, and then the code's rows."""
import sys

import qrcode

masks = set()
for line in sys.stdin:
    data, *rows = line.split()
    mask = int(rows[8][2:5], 2) ^ 0b101  # any mask is valid, so use the one that the code names
    masks.add(mask)
    code = qrcode.QRCode(error_correction=qrcode.ERROR_CORRECT_L, border=0, mask_pattern=mask)
    code.add_data(qrcode.util.QRData(bytes.fromhex(data), mode=qrcode.util.MODE_8BIT_BYTE))
    if rows != ["".join("01"[dark] for dark in row) for row in code.get_matrix()]:
        sys.exit(f"the code of {len(data) // 2} bytes differs")
print(len(masks), "masks")
