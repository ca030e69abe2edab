"""What the manifests and the image say of a pod."""
import json
import re
import subprocess
import tarfile
from pathlib import Path

VARIABLE = re.compile(r"\$\((\w+)\)")


class Image:
    """An OCI archive of one image, unpacked. Its layers only add files, so one after the other is enough."""

    def __init__(self, archive, root):
        self.root = Path(root)
        self.root.mkdir()
        with tarfile.open(archive) as tar:
            members = {member.name.removeprefix("./"): member for member in tar}

            def blob(described):
                return tar.extractfile(members["blobs/" + described["digest"].replace(":", "/")])

            index = json.load(tar.extractfile(members["index.json"]))
            manifest = json.load(blob(index["manifests"][0]))
            self.config = json.load(blob(manifest["config"]))["config"]
            for layer in manifest["layers"]:
                unpack = ["tar", "-xz", "--numeric-owner", "-p", "-C", str(self.root)]
                subprocess.run(unpack, input=blob(layer).read(), check=True)


class Template:
    """The pods of the only StatefulSet among the objects."""

    def __init__(self, objects, image):
        self._objects = objects
        self.image = image
        self.set = self.one("StatefulSet")
        self.name = self.set["metadata"]["name"]
        self.service = self.set["spec"]["serviceName"]
        self.replicas = self.set["spec"]["replicas"]
        self.ready_seconds = self.set["spec"].get("minReadySeconds", 0)
        self.spec = self.set["spec"]["template"]["spec"]
        self.container = self.spec["containers"][0]
        self.user = self.spec["securityContext"]["runAsUser"]
        self.grace = self.spec["terminationGracePeriodSeconds"]
        self.pre_stop = self.container["lifecycle"]["preStop"]["exec"]["command"]
        self.command = image.config["Entrypoint"] + image.config["Cmd"]
        self.ports = {port["name"]: port["containerPort"] for port in self.container["ports"]}

    @staticmethod
    def read(file, image):
        """Of what `kubectl -o json` wrote: one document after the other."""
        text, objects = Path(file).read_text().strip(), []
        while text:
            found, end = json.JSONDecoder().raw_decode(text)
            objects.append(found)
            text = text[end:].lstrip()
        return Template(objects, image)

    def one(self, kind, name=None):
        found = [o for o in self._objects if o["kind"] == kind and name in (None, o["metadata"]["name"])]
        if len(found) != 1:
            raise LookupError(f"{len(found)} of {kind} {name or ''}")
        return found[0]

    def environment(self, pod):
        """Of a pod's container. A variable may name those before it."""
        known = dict(variable.split("=", 1) for variable in self.image.config["Env"])
        known |= {"HOSTNAME": pod, "KUBERNETES_SERVICE_HOST": "10.96.0.1"}
        for source in self.container.get("envFrom", []):
            known |= self.one("ConfigMap", source["configMapRef"]["name"])["data"]
        for variable in self.container.get("env", []):
            if "valueFrom" in variable:
                field = variable["valueFrom"]["fieldRef"]["fieldPath"]
                known[variable["name"]] = pod if field == "metadata.name" else ""
            else:
                value = variable["value"]
                known[variable["name"]] = VARIABLE.sub(lambda m: known.get(m[1], m[0]), value)
        return known

    def mounts(self):
        """What is mounted where: (name, path), as the container has it."""
        return [(mount["name"], mount["mountPath"]) for mount in self.container["volumeMounts"]]

    def projected(self):
        """Volumes of secrets: by name, the sources."""
        volumes = [volume for volume in self.spec["volumes"] if "projected" in volume]
        return {volume["name"]: [s["secret"] for s in volume["projected"]["sources"]] for volume in volumes}

    def probe(self, name):
        return Probe(self.container[name], self.ports)


class Probe:
    """How the kubelet asks, and when it takes no answer for an answer. Kubernetes' defaults."""

    def __init__(self, text, ports):
        call = text["httpGet"]
        self.path = call["path"]
        self.encrypted = call.get("scheme") == "HTTPS"
        self.port = ports[call["port"]]
        self.period = text.get("periodSeconds", 10)
        self.timeout = text.get("timeoutSeconds", 1)
        self.failures = text.get("failureThreshold", 3)
