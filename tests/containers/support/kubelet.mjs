// Stands in for the scheduler, the kubelet and the volume driver. It runs the pods that the API server has with podman, and reports their
// readiness. Each new pod gets a new address.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../process/support/cluster.mjs';
import { request } from './assembly.mjs';
import { API_PORT } from './kubernetes.mjs';
import { MACHINE_ADDRESS, containerNamed, podman } from './machine.mjs';

const NETWORK = '10.79.0';
// The chart's security context. Kubernetes adds no writable directory except /dev/shm.
const RESTRICTED = ['--cap-drop=all', '--security-opt=no-new-privileges', '--read-only', '--read-only-tmpfs=false', '--tmpfs=/dev/shm', '--image-volume=ignore'];
const ROUND_MS = 300;
const RESTART_MS = 1000;

const fieldOf = (object, { fieldPath }) => fieldPath.split('.').reduce((value, key) => value[key], object);
const expand = (text, environment) => text.replace(/\$\((\w+)\)/g, (whole, name) => environment[name] ?? whole);

class Container {
  log = '';
  status = null; // the exit status, once the container has ended

  constructor(name, options) {
    const child = spawn('podman', ['run', `--name=${name}`, ...options], { stdio: ['ignore', 'pipe', 'pipe'] });
    Object.assign(this, { name, child }, containerNamed(name));
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => { this.log += data; });
    this.ended = once(child, 'close').then(([status]) => { this.status = status ?? 137; return this.status; });
  }

  // Repeats the request, because podman may still be starting the container.
  stop(graceSeconds) {
    return until(`the end of ${this.name}`, async () => {
      await podman('stop', '--ignore', `--time=${graceSeconds}`, this.name);
      return this.status !== null;
    });
  }
}

class Pod {
  containers = new Map(); // the latest run of each container, by name
  failures = []; // the logs of the containers that have ended by themselves
  ready = false;
  stopping = false;
  volumes = new Map(); // the directory of each volume, by name

  constructor({ kubernetes, machine, image, started }, object, address) {
    Object.assign(this, { kubernetes, machine, image, started, object, address, name: object.metadata.name });
    const { hostname, subdomain } = object.spec;
    execFileSync('podman', ['pod', 'create', '--share=net,uts', '--share-parent=false', `--network=pods:ip=${address},alias=${hostname}.${subdomain}`, this.name]);
  }

  async #project(directory, { serviceAccountToken, configMap, downwardAPI }) {
    const write = (name, text) => fs.writeFileSync(path.join(directory, name), text);
    if (serviceAccountToken) {
      const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: this.name, uid: this.object.metadata.uid };
      const { status } = await this.kubernetes.call('POST', `serviceaccounts/${this.object.spec.serviceAccountName}/token`,
        { spec: { expirationSeconds: serviceAccountToken.expirationSeconds, boundObjectRef } });
      write(serviceAccountToken.path, status.token);
    }
    for (const item of configMap?.items ?? []) write(item.path, (await this.kubernetes.call('GET', `configmaps/${configMap.name}`)).data[item.key]);
    for (const item of downwardAPI?.items ?? []) write(item.path, fieldOf(this.object, item.fieldRef));
  }

  // A claim's files get the group and the modes that fsGroup gives them. Some volume drivers do this at every mount.
  async #mount({ name, persistentVolumeClaim: claim, projected }) {
    const id = claim ? (await this.kubernetes.call('GET', `persistentvolumeclaims/${claim.claimName}`)).metadata.uid : `${this.object.metadata.uid}-${name}`;
    const directory = path.join(this.machine.directory, id);
    fs.mkdirSync(directory, { recursive: true });
    for (const source of projected?.sources ?? []) await this.#project(directory, source);
    execFileSync('bash', ['-ec', 'chgrp -R "$0" "$1"; chmod -R ug+rwX "$1"; find "$1" -type d -exec chmod g+s {} +',
      String(this.object.spec.securityContext.fsGroup), directory]);
    this.volumes.set(name, directory);
  }

  async #valueOf({ fieldRef, secretKeyRef: item }) {
    if (fieldRef) return fieldOf(this.object, fieldRef);
    const value = (await this.kubernetes.call('GET', `secrets/${item.name}`))?.data[item.key];
    assert.ok(value !== undefined || item.optional, `the Secret ${item.name} has no ${item.key}`);
    return atob(value ?? '');
  }

  async #environmentOf({ env = [] }) {
    const environment = { KUBERNETES_SERVICE_HOST: MACHINE_ADDRESS, KUBERNETES_SERVICE_PORT: API_PORT };
    for (const { name, value, valueFrom } of env) environment[name] = valueFrom ? await this.#valueOf(valueFrom) : expand(value, environment);
    return environment;
  }

  #start({ name, command, args = [], volumeMounts }, environment) {
    const { runAsUser, runAsGroup } = this.object.spec.securityContext;
    const mounts = volumeMounts.map(({ name: volume, subPath = '', mountPath, readOnly }) =>
      `--volume=${path.join(this.volumes.get(volume), subPath)}:${mountPath}:${readOnly ? 'ro' : 'rw'}`);
    const variables = Object.entries(environment).map(([key, value]) => `--env=${key}=${value}`);
    const [program, ...words] = [...command, ...args].map((word) => expand(word, environment));
    const container = new Container(`${this.name}-${name}-${randomUUID().slice(0, 8)}`, [`--pod=${this.name}`, `--user=${runAsUser}:${runAsGroup}`,
      ...RESTRICTED, ...mounts, ...variables, `--entrypoint=${program}`, this.image, ...words]);
    this.started.push(container);
    this.containers.set(name, container);
    return container;
  }

  async #keepRunning(spec, isInit) {
    const environment = await this.#environmentOf(spec);
    while (!this.stopping) {
      const container = this.#start(spec, environment);
      if ((await container.ended === 0 && isInit) || this.stopping) return;
      this.failures.push(container.log);
      await pause(RESTART_MS);
    }
  }

  async run() {
    const { subdomain, securityContext, volumes, initContainers, containers } = this.object.spec;
    assert.equal(securityContext.runAsUser, parseInt(await podman('image', 'inspect', '--format={{.User}}', this.image), 10));
    const { spec: service } = await this.kubernetes.call('GET', `services/${subdomain}`);
    assert.ok(service.clusterIP === 'None' && service.publishNotReadyAddresses && this.matches(service.selector), 'the pod has a name before it is ready');
    await this.kubernetes.call('POST', `pods/${this.name}/binding`, { metadata: { name: this.name }, target: { kind: 'Node', name: 'machine' } });
    for (const volume of volumes) await this.#mount(volume);
    for (const spec of initContainers) await this.#keepRunning(spec, true);
    await Promise.all(containers.map((spec) => this.#keepRunning(spec, false)));
  }

  matches(selector) {
    return Object.entries(selector).every(([key, value]) => this.object.metadata.labels[key] === value);
  }

  portOf(name) {
    return this.object.spec.containers.flatMap(({ ports = [] }) => ports).find((port) => port.name === name).containerPort;
  }

  // Requests a page at a named port. Returns {status, text}, with the status 0 if nothing answers.
  get({ port, path: page }) {
    return request({ host: this.address, port: this.portOf(port), path: page }).catch(() => ({ status: 0 }));
  }

  async probe() {
    const checks = this.object.spec.containers.map(async ({ name, startupProbe, livenessProbe, readinessProbe }) => {
      const probes = this.ready ? [readinessProbe] : [startupProbe, livenessProbe, readinessProbe];
      if (this.containers.get(name)?.status !== null) return false;
      return (await Promise.all(probes.filter(Boolean).map(({ httpGet }) => this.get(httpGet)))).every(({ status }) => status === 200);
    });
    const ready = (await Promise.all(checks)).every(Boolean);
    if (ready === this.ready) return;
    const conditions = [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: new Date().toISOString() }];
    await this.kubernetes.call('PATCH', `pods/${this.name}/status`, { status: { phase: 'Running', conditions } });
    this.ready = ready;
  }

  async stop(isGraceful) {
    const { terminationGracePeriodSeconds, initContainers, containers } = this.object.spec;
    Object.assign(this, { stopping: true, ready: false });
    await Promise.all([...initContainers, ...containers].map(async ({ name, lifecycle }) => {
      const container = this.containers.get(name);
      if (container?.status !== null) return;
      if (isGraceful && lifecycle) await container.exec(lifecycle.preStop.exec.command);
      await container.stop(isGraceful ? terminationGracePeriodSeconds : 0);
    }));
    await podman('pod', 'rm', '--force', '--time=0', this.name);
  }
}

export class Kubelet {
  pods = new Map();
  held = new Set(); // the names of pods that are not started for now
  error = null; // the first failure of the work in the background
  image = 'conclave:built'; // for new pods, whichever image they name
  started = []; // all containers so far
  #nextAddress = 10;
  #ended = false;

  constructor(t, kubernetes, machine) {
    Object.assign(this, { kubernetes, machine });
    t.after(() => this.end());
    this.#watch(this.#loop());
  }

  end() {
    this.#ended = true;
    for (const pod of this.pods.values()) pod.stopping = true;
    for (const { child } of this.started) child.kill('SIGKILL');
  }

  logs() {
    return this.started.map(({ log }) => log).join('\n');
  }

  #watch(work) {
    work.catch((error) => { this.error ??= error; });
  }

  async #remove(pod, isGraceful) {
    await pod.stop(isGraceful);
    await this.kubernetes.call('DELETE', `pods/${pod.name}?gracePeriodSeconds=0`);
    this.pods.delete(pod.name);
  }

  // Ends a pod as the loss of its machine does. The StatefulSet then makes it again.
  kill(name) {
    return this.#remove(this.pods.get(name), false);
  }

  async #loop() {
    await podman('network', 'create', `--subnet=${NETWORK}.0/24`, 'pods');
    while (!this.#ended) {
      const known = new Map(this.pods); // a pod that is removed during the request may still be in its answer
      for (const object of (await this.kubernetes.call('GET', 'pods')).items) {
        const { name, deletionTimestamp } = object.metadata;
        const pod = known.get(name);
        if (pod === undefined && deletionTimestamp === undefined && !this.held.has(name) && !this.#ended) {
          this.pods.set(name, new Pod(this, object, `${NETWORK}.${this.#nextAddress++}`));
          this.#watch(this.pods.get(name).run());
        } else if (pod?.stopping === false && deletionTimestamp !== undefined) {
          this.#watch(this.#remove(pod, true));
        } else if (pod?.stopping === false) {
          await pod.probe();
        }
      }
      await pause(ROUND_MS);
    }
  }
}
