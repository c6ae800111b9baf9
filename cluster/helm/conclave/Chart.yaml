apiVersion: v2
name: conclave
description: A replicated voting cluster, with its web gateway, mailer, trustees and backups
type: application
# tools/packages replaces both with the commit's version.
version: 1.1.0
appVersion: 1.1.0
kubeVersion: '>=1.25.0-0'
