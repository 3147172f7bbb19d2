"""Runs `resalehub backup` against one location."""

from harness.client import Client
from harness.codes import PASSWORD
from harness.node import Node, free_port, run_program

SECRET = "a secret of more than 32 characters"


def signed_in(restored, person):
    """Returns a client with a new session of the person, because a restore ends the old ones."""
    api, login = Client(restored.http), {"email": person.email, "password": PASSWORD}
    api.token = api.post("/v1/auth/login", login).expect(200)["access_token"]
    return api


class Backups:
    def __init__(self, location):
        self.options = {"backup.secret": SECRET, "backup.location": str(location)}
        self.environment = {}  # further variables, such as those of a ShiftedClock

    def variables(self):
        return {"RESALEHUB_" + name.upper().replace(".", "_"): value
                for name, value in self.options.items()} | self.environment

    def run(self, *words, status=0):
        ended, printed, error = run_program("backup", *words, seconds=120,
                                            environment=self.variables())
        assert ended == status, error
        return error if status else printed

    def create(self, node, *words):
        """Returns the moment, the size and the newly stored bytes."""
        moment, size, added = self.run("create", "--admin", node.admin, *words).split()[-3:]
        return moment, int(size), int(added)

    def restore(self, *words, options=None, clock=None):
        node = Node((options or {}) | {"links.port": free_port()}, clock=clock)
        self.run("restore", "--data-dir", node.data, *words)
        return node

    def moments(self):
        status, printed, _ = run_program("backup", "list", seconds=120,
                                         environment=self.variables())
        return printed.split()[3::3] if status == 0 else []
