# Sets up an assembly on Debian hosts with the role in ../ansible. README.md explains it.
terraform {
  required_version = ">= 1.4"
}

variable "hosts" {
  description = "The names or addresses at which ssh reaches the hosts."
  type        = list(string)
}

variable "package" {
  description = "The file of the Debian package."
  type        = string
}

variable "assembly" {
  description = "An item of the role's conclave_assemblies."
  type        = any
}

variable "secrets_file" {
  description = "A file with further variables of the role. Only its name is stored in the state."
  type        = string
  default     = null
}

locals {
  inventory = jsonencode({
    conclave = {
      hosts = { for host in var.hosts : host => {} }
      vars = {
        conclave_package       = abspath(var.package)
        conclave_assemblies    = [var.assembly]
        conclave_node_exporter = false
      }
    }
    prometheus = { hosts = {} }
  })
}

resource "terraform_data" "assembly" {
  triggers_replace = [local.inventory, filesha256(var.package), var.secrets_file]

  provisioner "local-exec" {
    working_dir = "${path.module}/../ansible"
    command     = "printenv INVENTORY >\"$FILE\" && ansible-playbook -i \"$FILE\" -e \"$SECRETS\" site.yml"
    environment = {
      INVENTORY = local.inventory
      FILE      = abspath("${var.assembly.name}.inventory.json")
      SECRETS   = var.secrets_file == null ? "{}" : "@${abspath(var.secrets_file)}"
    }
  }
}
