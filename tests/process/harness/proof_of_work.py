"""Solves the node's challenges with ALTCHA's own library, the npm package altcha-lib."""

import base64
import json
import pathlib
import subprocess

WEB = pathlib.Path(__file__).resolve().parents[3] / "web"
SOLVER = """
import { solveChallenge } from 'altcha-lib';
import { deriveKey } from 'altcha-lib/algorithms/pbkdf2';
const challenge = JSON.parse(process.argv[1]);
const solution = await solveChallenge({ challenge, deriveKey, timeout: 300_000 });
console.log(JSON.stringify({ challenge, solution }));
"""


def solve(challenge: dict) -> dict:
    command = ["node", "--input-type=module", "--eval", SOLVER, json.dumps(challenge)]
    return json.loads(subprocess.check_output(command, cwd=WEB))


def header_of(payload: dict) -> dict[str, str]:
    return {"Altcha": base64.b64encode(json.dumps(payload).encode()).decode()}


def prove_work(api) -> dict[str, str]:
    """Returns the header for one request."""
    return header_of(solve(api.get("/v1/challenge").expect(200)))


def post_with_work(api, path: str, body: dict):
    """Sends a form, and repeats it with a proof of work if the market asks for one."""
    response = api.post_with_key(path, body)
    if response.is_problem(403, "work_required"):
        return api.post_with_key(path, body, headers=prove_work(api))
    return response
