openapi: 3.1.0
info:
  title: musterd admin API
  version: "1"
  description: >-
    Inspect and control one member of a musterd cluster. Later versions may add
    paths and fields, but keep existing ones. See musterd/musterctl.md.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:8008
    description: "With `api: {listen: 127.0.0.1:8008}`. The Unix socket serves the same paths."
security:
  - token: []
  - {}

paths:
  /livez:
    get:
      operationId: livez
      summary: Check that the event loop is running
      security: []
      responses:
        "200": {$ref: "#/components/responses/Probe"}
        "503": {$ref: "#/components/responses/Probe"}
  /readyz:
    get:
      operationId: readyz
      summary: Check that the member is ready
      security: []
      responses:
        "200": {$ref: "#/components/responses/Probe"}
        "503": {$ref: "#/components/responses/Probe"}
  /leader:
    get:
      operationId: leader
      summary: Check that this member is the leader
      security: []
      responses:
        "200": {$ref: "#/components/responses/Probe"}
        "503": {$ref: "#/components/responses/Probe"}
  /status:
    get:
      operationId: status
      summary: Get this member's status
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/Status"}}}
        default: {$ref: "#/components/responses/Error"}
  /members:
    get:
      operationId: members
      summary: List the members as this one sees them
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/Members"}}}
        default: {$ref: "#/components/responses/Error"}
  /consensus:
    get:
      operationId: consensus
      summary: Get the votes on circuit and fallback mode
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/Consensus"}}}
        default: {$ref: "#/components/responses/Error"}
  /why-not:
    get:
      operationId: whyNot
      summary: Explain why this member does not lead and what blocks each action
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/WhyNot"}}}
        default: {$ref: "#/components/responses/Error"}
  /jobs:
    get:
      operationId: jobs
      summary: List the cron jobs that take a place in the ledger
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/Jobs"}}}
        default: {$ref: "#/components/responses/Error"}
  /history:
    get:
      operationId: history
      summary: List this member's history, newest first
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 50}}
        - name: before
          in: query
          description: Only rows with a lower id. Pass the last id of a page to get the next one.
          schema: {type: integer, minimum: 1}
        - {name: kind, in: query, schema: {enum: [started, ended, skipped, leader, mode, work, command]}}
        - {name: action, in: query, schema: {type: string, maxLength: 31}}
      responses:
        "200":
          description: Success
          content: {application/json: {schema: {$ref: "#/components/schemas/History"}}}
        default: {$ref: "#/components/responses/Error"}
  /metrics:
    get:
      operationId: metrics
      summary: Get metrics in the Prometheus text format
      security: []
      responses:
        "200":
          description: See monitoring.md
          content: {text/plain: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Error"}

  /switchover:
    post:
      operationId: switchover
      summary: Drain actions and hand over; done when the successor leads
      description: The default successor is the healthiest live voter.
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                to: {type: string, pattern: '^[!#-\[\]-~]{1,63}$'}
      responses: &outcomes
        "200": {$ref: "#/components/responses/Done"}
        "202": {$ref: "#/components/responses/Pending"}
        "409": {$ref: "#/components/responses/Refused"}
        "502": {$ref: "#/components/responses/Failed"}
        default: {$ref: "#/components/responses/Error"}
  /step-down:
    post:
      operationId: stepDown
      summary: Give up the lease immediately
      parameters: [{$ref: "#/components/parameters/Wait"}]
      responses: *outcomes
  /pause:
    post:
      operationId: pause
      summary: Pause cluster actions across failovers; done when a majority has stored it
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Text"}
      responses: *outcomes
  /resume:
    post:
      operationId: resume
      summary: Resume cluster actions; done when a majority has stored it
      parameters: [{$ref: "#/components/parameters/Wait"}]
      responses: *outcomes
  /trigger:
    post:
      operationId: trigger
      summary: Run an action unless it is blocked; done when it has succeeded
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [action]
              properties:
                action: {$ref: "#/components/schemas/Name"}
                reason: {$ref: "#/components/schemas/Text"}
      responses: *outcomes
  /anomaly:
    post:
      operationId: anomaly
      summary: Report an anomaly; done when it has been evaluated
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [type]
              properties:
                type: {$ref: "#/components/schemas/Name"}
                severity: {$ref: "#/components/schemas/Share"}
                confidence: {$ref: "#/components/schemas/Share"}
                recurrence: {type: integer, minimum: 0}
                metadata: {type: object, description: At most 255 bytes as compact JSON}
      responses: *outcomes
  /work:
    post:
      operationId: work
      summary: Submit a work item; done when it is in the journal
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, action]
              properties:
                id: {$ref: "#/components/schemas/Name"}
                action: {$ref: "#/components/schemas/Name"}
                idempotent: {type: boolean, default: false}
                parameters: {$ref: "#/components/schemas/Text"}
      responses: *outcomes
  /forget:
    post:
      operationId: forget
      summary: Remove a cron job from the ledger, so that it can run again; done when that is stored
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [key]
              properties:
                key: {$ref: "#/components/schemas/Name"}
      responses: *outcomes
  /claim:
    post:
      operationId: claim
      summary: Claim an ID through a work item; done only for the first caller that still waits
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, seconds]
              properties:
                id: {$ref: "#/components/schemas/Name"}
                seconds: {type: integer, minimum: 0, description: "How long other callers may claim this ID"}
      responses: *outcomes
  /phase:
    post:
      operationId: phase
      summary: Set the cluster's mission phase; done when the voters have stored it
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {$ref: "#/components/schemas/Name"}
      responses: *outcomes
  /dry-run:
    post:
      operationId: dryRun
      summary: Enable or disable the cluster's dry run; done when the voters have stored it
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [enabled]
              properties:
                enabled: {type: boolean}
      responses: *outcomes
  /acknowledge:
    post:
      operationId: acknowledge
      summary: Acknowledge a storm and unblock recovery; done when the voters have stored it
      parameters: [{$ref: "#/components/parameters/Wait"}]
      responses: *outcomes
  /voter-init:
    post:
      operationId: voterInit
      summary: Reinitialize a voter that lost its disk; done when its new state is stored
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [floor]
              properties:
                floor: {type: integer, minimum: 0, description: Above every epoch that a target knows}
      responses: *outcomes
  /request:
    post:
      operationId: request
      summary: Ask the policy for an action; done when it has accepted, and its state is stored
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [action, member]
              properties:
                action: {type: string, maxLength: 31}
                member: {type: string, maxLength: 63}
                reason: {type: string, maxLength: 255}
      responses: *outcomes
  /tell:
    post:
      operationId: tell
      summary: Send the policy a message; done when it has accepted, and its state is stored
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [message]
              properties:
                message: {type: string, maxLength: 31}
                member: {type: string, maxLength: 63, description: Only if the message names one}
                text: {type: string, maxLength: 255}
      responses: *outcomes
  /reload:
    post:
      operationId: reload
      summary: Reload the config file atomically
      parameters: [{$ref: "#/components/parameters/Wait"}]
      responses: *outcomes
  /log-level:
    post:
      operationId: logLevel
      summary: Set the log level until the next reload
      parameters: [{$ref: "#/components/parameters/Wait"}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [level]
              properties:
                level: {enum: [debug, info, warning, error]}
      responses: *outcomes

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: The contents of `token_file`. Required over TCP when that file is configured. Without the file, a port refuses every POST with 403.
  parameters:
    Wait:
      name: wait
      in: query
      description: Seconds to wait for the outcome before returning 202.
      schema: {type: integer, minimum: 0, maximum: 300, default: 30}
  responses:
    Probe:
      description: The result and its reason; a stopping daemon may return an error
      content:
        application/json:
          schema:
            oneOf: [{$ref: "#/components/schemas/Probe"}, {$ref: "#/components/schemas/Error"}]
    Done:
      description: The command completed
      content: {application/json: {schema: {$ref: "#/components/schemas/Outcome"}}}
    Pending:
      description: The command was accepted and is still in progress
      content: {application/json: {schema: {$ref: "#/components/schemas/Outcome"}}}
    Refused:
      description: The command was refused and nothing changed
      content: {application/json: {schema: {$ref: "#/components/schemas/Outcome"}}}
    Failed:
      description: The command started but failed, or its outcome is unknown
      content: {application/json: {schema: {$ref: "#/components/schemas/Outcome"}}}
    Error:
      description: 400, 401, 403, 404, 405, 413, 429 or 503
      content: {application/json: {schema: {$ref: "#/components/schemas/Error"}}}
  schemas:
    Name: {type: string, pattern: '^[!#-\[\]-~]{1,31}$'}
    Text: {type: string, maxLength: 255, description: At most 255 bytes without control characters}
    Share: {type: number, minimum: 0, maximum: 1}
    Role: {enum: [leader, follower]}
    Circuit: {enum: [CLOSED, HALF_OPEN, OPEN, UNKNOWN]}
    Mode: {enum: [PRIMARY, HEURISTIC, SAFE, UNKNOWN]}
    Error:
      type: object
      required: [error, message]
      properties:
        error:
          enum: [invalid, unauthorized, forbidden, not_found, wrong_method, too_large, busy,
                 stopping, history_unreadable]
        message: {type: string}
    Outcome:
      type: object
      required: [command, member, outcome, message, intent]
      properties:
        command: {type: string}
        member: {type: string}
        outcome: {enum: [done, pending, refused, failed, unknown]}
        message: {type: string}
        intent: {type: [integer, "null"], description: "The triggered action's ID in the history, or a claim's in the log"}
        taken: {const: true, description: "Returned by /claim if another caller was first"}
        misconfigured: {const: true, description: "Returned by /claim if the config does not allow the claim"}
    Probe:
      type: object
      required: [ok, member, reason]
      properties:
        ok: {type: boolean}
        member: {type: string}
        reason: {type: [string, "null"], description: "Why the check failed"}
        leader: {type: [string, "null"], description: "Returned by /leader only"}
        epoch: {type: [integer, "null"], description: "Returned by /leader only"}
    Health:
      description: Null without a health file, or without a recent heartbeat
      type: [object, "null"]
      required: [class, score, failed_components]
      properties:
        class: {enum: [healthy, degraded, failed, unknown]}
        score: {$ref: "#/components/schemas/Share"}
        failed_components: {type: [integer, "null"]}
    Status:
      type: object
      required: [cluster, member, leader, epoch, role, leader_seconds, lease_seconds, ready,
                 not_ready, warning, voters, voters_live, store, health, program, recovery, policy,
                 voters_spare, witness, log_level, version, uptime_seconds]
      properties:
        cluster: {type: string}
        member: {type: string, description: "The responding member"}
        leader: {type: [string, "null"], description: "Null if no leader is known"}
        epoch: {type: [integer, "null"], description: "The leader's epoch"}
        role: {$ref: "#/components/schemas/Role"}
        leader_seconds: {type: [number, "null"], description: "Time since this leader was first seen"}
        lease_seconds: {type: [number, "null"], description: "Time left on this member's lease"}
        ready: {type: boolean}
        not_ready: {type: [string, "null"], description: "Why the check failed"}
        warning: {type: [string, "null"], description: "Set if a sole voter has begun from nothing"}
        voters: {type: integer}
        voters_live: {type: integer}
        voters_spare: {type: integer, description: How many more voters can fail.}
        witness: {type: boolean}
        store: {enum: [up, lost, none]}
        health: {$ref: "#/components/schemas/Health"}
        program:
          description: The `while_leading` program; null if not configured
          type: [object, "null"]
          required: [state, epoch, running_seconds, starts, failures]
          properties:
            state: {enum: [idle, running, stopping, restarting]}
            epoch: {type: [integer, "null"]}
            running_seconds: {type: [number, "null"]}
            starts: {type: integer, description: "Starts since the daemon started"}
            failures: {type: integer, description: "Consecutive failures"}
        recovery:
          type: object
          required: [orchestrator, paused, dry_run, phase, besides, shares_phase, mode, storm, running]
          properties:
            orchestrator: {enum: [basic, enhanced, custom]}
            paused: {type: boolean}
            dry_run: {type: boolean}
            phase: {type: [string, "null"]}
            besides:
              type: array
              items: {type: string}
              description: Other phases whose restrictions apply, after concurrent orders
            shares_phase: {type: boolean, description: "The phase is the whole cluster's"}
            mode: {$ref: "#/components/schemas/Mode"}
            storm: {enum: [none, "on", over, acknowledged]}
            running: {type: array, items: {type: string}}
        policy:
          type: [object, "null"]
          description: The custom policy that the config selects.
          required: [name, version, faults, differs_at, numbers, messages, state]
          properties:
            name: {type: string}
            version: {type: integer}
            faults: {type: integer, description: Dropped decisions since the start.}
            differs_at: {type: array, items: {type: string}}
            numbers: {type: object, description: "By member and name; null if unknown."}
            messages:
              type: object
              description: By name, whether it names a `member` and may have a `text`.
            state:
              type: [object, "null"]
              description: Its fields by key. A time is an age in seconds, or null if unset.
              required: [lost, cluster, members]
              properties:
                lost: {type: boolean}
                cluster: {type: object}
                members: {type: object}
        log_level: {enum: [debug, info, warning, error]}
        version: {type: string}
        uptime_seconds: {type: number}
    Members:
      type: object
      required: [cluster, member, leader, epoch, members]
      properties:
        cluster: {type: string}
        member: {type: string, description: "The responding member"}
        leader: {type: [string, "null"], description: "Null if no leader is known"}
        epoch: {type: [integer, "null"], description: "The leader's epoch"}
        members:
          type: array
          items:
            type: object
            required: [name, role, state, voter, silent_seconds, health, phase]
            properties:
              name: {type: string}
              role: {$ref: "#/components/schemas/Role"}
              state: {enum: [live, joining, unfit, draining, suspect, gone, unknown]}
              voter: {type: boolean}
              silent_seconds: {type: [number, "null"], description: "Time since last heartbeat"}
              health: {$ref: "#/components/schemas/Health"}
              phase: {type: [string, "null"], description: "As the member last published it"}
    Jobs:
      type: object
      required: [cluster, member, leader, epoch, places, jobs]
      properties:
        cluster: {type: string}
        member: {type: string, description: "The responding member"}
        leader: {type: [string, "null"], description: "Null if no leader is known"}
        epoch: {type: [integer, "null"], description: "The leader's epoch"}
        places: {type: integer}
        jobs:
          type: [array, "null"]
          description: Null unless this member leads and has read the ledger
          items:
            type: object
            required: [key, name, period_seconds, kept_seconds, merged_jobs]
            properties:
              key: {type: string}
              name: {type: [string, "null"], description: "Null if the ledger does not have it"}
              period_seconds: {type: [integer, "null"]}
              kept_seconds: {type: number, description: "Time until its place is free"}
              merged_jobs: {type: [integer, "null"], description: "How many jobs share this entry"}
    Consensus:
      type: object
      required: [cluster, member, leader, epoch, outcome, circuit, mode, voting, needed, agreement,
                 votes, applied]
      properties:
        cluster: {type: string}
        member: {type: string, description: "The responding member"}
        leader: {type: [string, "null"], description: "Null if no leader is known"}
        epoch: {type: [integer, "null"], description: "The leader's epoch"}
        outcome: {enum: [decided, no_quorum, split_brain]}
        circuit: {$ref: "#/components/schemas/Circuit"}
        mode: {$ref: "#/components/schemas/Mode"}
        voting: {type: integer, description: "Recent votes"}
        needed: {type: integer}
        agreement: {$ref: "#/components/schemas/Share"}
        votes:
          type: array
          items:
            type: object
            required: [name, counts, circuit, mode]
            properties:
              name: {type: string}
              counts: {type: boolean}
              circuit: {$ref: "#/components/schemas/Circuit"}
              mode: {$ref: "#/components/schemas/Mode"}
        applied:
          description: The last leader decision that this member applied
          type: [object, "null"]
          required: [circuit, mode, epoch, sequence, age_seconds]
          properties:
            circuit: {$ref: "#/components/schemas/Circuit"}
            mode: {$ref: "#/components/schemas/Mode"}
            epoch: {type: [integer, "null"]}
            sequence: {type: integer}
            age_seconds: {type: number}
    WhyNot:
      type: object
      required: [cluster, member, leader, epoch, not_leading, actions]
      properties:
        cluster: {type: string}
        member: {type: string, description: "The responding member"}
        leader: {type: [string, "null"], description: "Null if no leader is known"}
        epoch: {type: [integer, "null"], description: "The leader's epoch"}
        not_leading: {type: [string, "null"], description: "Null on the leader"}
        actions:
          type: array
          items:
            type: object
            required: [name, scope, running, blocked_by, cleared_by, clears_in_seconds]
            properties:
              name: {type: string}
              scope: {enum: [local, cluster]}
              running: {type: boolean}
              blocked_by: {type: [string, "null"], description: "A rule, such as skipped_cooldown"}
              cleared_by: {type: [string, "null"]}
              clears_in_seconds: {type: [number, "null"]}
    History:
      type: object
      required: [member, history]
      properties:
        member: {type: string}
        history:
          type: array
          items:
            type: object
            required: [id, time, kind, action, subject, result, reason, epoch, intent, attempts,
                       seconds]
            properties:
              id: {type: integer}
              time: {type: string, format: date-time}
              kind: {enum: [started, ended, skipped, leader, mode, work, command]}
              action: {type: [string, "null"]}
              subject: {type: [string, "null"], description: "The member being recovered"}
              result: {type: [string, "null"]}
              reason: {type: [string, "null"]}
              epoch: {type: [integer, "null"]}
              intent: {type: [integer, "null"]}
              attempts: {type: [integer, "null"]}
              seconds: {type: [number, "null"], description: "Duration of a finished action"}
