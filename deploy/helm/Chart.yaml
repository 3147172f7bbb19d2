apiVersion: v2
name: resalehub
description: A marketplace for second-hand things, with its database inside
version: 0.6.0
