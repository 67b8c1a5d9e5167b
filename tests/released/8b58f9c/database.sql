--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: free_nodes(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.free_nodes() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM topology_nodes WHERE topology_id = OLD.id;
    RETURN OLD;
END $$;


--
-- Name: note_former_topology(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.note_former_topology() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO former_topologies (node_id, topology_id, labels)
    SELECT OLD.node_id, t.id, t.labels FROM topologies t WHERE t.id = OLD.topology_id
    ON CONFLICT (node_id) DO UPDATE SET topology_id = EXCLUDED.topology_id, labels = EXCLUDED.labels;
    RETURN OLD;
END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: _sqlx_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public._sqlx_migrations (
    version bigint NOT NULL,
    description text NOT NULL,
    installed_on timestamp with time zone DEFAULT now() NOT NULL,
    success boolean NOT NULL,
    checksum bytea NOT NULL,
    execution_time bigint NOT NULL
);


--
-- Name: ambiguous_names; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ambiguous_names (
    topology_id uuid NOT NULL,
    asked_at timestamp with time zone NOT NULL
);


--
-- Name: audit; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audit (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL,
    count bigint NOT NULL,
    token_id uuid,
    token text,
    on_behalf_of text,
    forwarded_for text,
    address text,
    method text NOT NULL,
    path text NOT NULL,
    topology text,
    topology_id uuid,
    plan_id uuid,
    outcome text NOT NULL,
    status integer,
    code text,
    request_id text
);


--
-- Name: automatic_failover; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.automatic_failover (
    topology_id uuid NOT NULL,
    since_version integer NOT NULL
);


--
-- Name: automation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.automation (
    single boolean DEFAULT true NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    failovers_per_minute integer DEFAULT 50 NOT NULL,
    reason text,
    changed_by text,
    changed_at timestamp with time zone,
    CONSTRAINT automation_single_check CHECK (single)
);


--
-- Name: credentials; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.credentials (
    name text NOT NULL,
    username text,
    nonce bytea NOT NULL,
    ciphertext bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    allowed text[],
    networks text[],
    certificate text,
    authorities text,
    renamed text[]
);


--
-- Name: decisions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.decisions (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    verdict text NOT NULL,
    plan_id uuid,
    case_file jsonb NOT NULL
);


--
-- Name: deleted_events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deleted_events (
    topology text NOT NULL,
    of_incidents boolean NOT NULL,
    last_id bigint NOT NULL,
    last_at timestamp with time zone NOT NULL
);


--
-- Name: deliveries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deliveries (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint NOT NULL,
    webhook_id uuid NOT NULL,
    event_id bigint,
    type text NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    attempts jsonb DEFAULT '[]'::jsonb NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    claims integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT clock_timestamp(),
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone,
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'delivered'::text, 'failed'::text])))
);


--
-- Name: deliveries_position_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.deliveries ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.deliveries_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: drills; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.drills (
    plan_id uuid NOT NULL,
    topology_id uuid NOT NULL,
    began_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ended_at timestamp with time zone,
    drill jsonb NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.events (
    id bigint NOT NULL,
    seq bigint,
    topology_id uuid,
    topology text,
    type text NOT NULL,
    at timestamp with time zone NOT NULL,
    data jsonb NOT NULL,
    plan_id uuid,
    actor text
);


--
-- Name: event_ids; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.event_ids
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: event_ids; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.event_ids OWNED BY public.events.id;


--
-- Name: findings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.findings (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    rule text NOT NULL,
    severity text NOT NULL,
    title text NOT NULL,
    detail text NOT NULL,
    evidence jsonb NOT NULL,
    subject jsonb NOT NULL,
    remedy jsonb NOT NULL,
    opened_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    closed_at timestamp with time zone,
    told text DEFAULT 'told'::text NOT NULL,
    CONSTRAINT findings_severity_check CHECK ((severity = ANY (ARRAY['critical'::text, 'warning'::text, 'info'::text])))
);


--
-- Name: former_topologies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.former_topologies (
    node_id uuid NOT NULL,
    topology_id uuid NOT NULL,
    labels jsonb NOT NULL
);


--
-- Name: history; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.history (
    topology_id uuid NOT NULL,
    step_seconds integer NOT NULL,
    begins_at timestamp with time zone NOT NULL,
    nodes jsonb NOT NULL
);


--
-- Name: idempotency_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.idempotency_keys (
    token_id uuid NOT NULL,
    key text NOT NULL,
    request bytea NOT NULL,
    holder uuid NOT NULL,
    held_until timestamp with time zone NOT NULL,
    nonce bytea,
    answer bytea,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: installation; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.installation (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    is_current boolean DEFAULT true NOT NULL,
    CONSTRAINT installation_is_current_check CHECK (is_current)
);


--
-- Name: instances; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.instances (
    id uuid NOT NULL,
    host text NOT NULL,
    pid integer NOT NULL,
    listen text NOT NULL,
    version text NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    secret_keys text[],
    discovery text
);


--
-- Name: leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.leases (
    topology_id uuid NOT NULL,
    holder uuid,
    token bigint DEFAULT 0 NOT NULL,
    taken_at timestamp with time zone,
    expires_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);


--
-- Name: marks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.marks (
    topology_id uuid NOT NULL,
    node text NOT NULL,
    key text NOT NULL,
    mark jsonb NOT NULL,
    plan_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: mutes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.mutes (
    topology_id uuid NOT NULL,
    rule text NOT NULL,
    subject jsonb NOT NULL,
    until timestamp with time zone NOT NULL,
    reason text NOT NULL,
    muted_by text NOT NULL,
    muted_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: newer_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.newer_migrations (
    version bigint NOT NULL,
    description text NOT NULL,
    installed_on timestamp with time zone DEFAULT now() NOT NULL,
    success boolean NOT NULL,
    checksum bytea NOT NULL,
    execution_time bigint NOT NULL
);


--
-- Name: node_tls; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.node_tls (
    node_id uuid NOT NULL,
    tls jsonb NOT NULL
);


--
-- Name: nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.nodes (
    id uuid NOT NULL,
    address text NOT NULL,
    zone text NOT NULL,
    host text,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    credential text,
    kind text DEFAULT 'data'::text NOT NULL,
    maintenance boolean DEFAULT false NOT NULL,
    health text DEFAULT 'unknown'::text NOT NULL,
    sighting jsonb,
    observed_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT nodes_health_check CHECK ((health = ANY (ARRAY['up'::text, 'suspect'::text, 'down'::text, 'unknown'::text]))),
    CONSTRAINT nodes_kind_check CHECK ((kind = ANY (ARRAY['data'::text, 'sentinel'::text])))
);


--
-- Name: observations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.observations (
    topology_id uuid NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    observation jsonb NOT NULL
);


--
-- Name: plan_proposers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plan_proposers (
    plan_id uuid NOT NULL,
    token_id uuid NOT NULL
);


--
-- Name: plan_shapes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plan_shapes (
    plan_id uuid NOT NULL,
    spec jsonb NOT NULL,
    layout jsonb NOT NULL
);


--
-- Name: plan_waits; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plan_waits (
    plan_id uuid NOT NULL,
    waiting jsonb NOT NULL
);


--
-- Name: plans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plans (
    id uuid NOT NULL,
    topology_id uuid NOT NULL,
    topology text NOT NULL,
    intent jsonb NOT NULL,
    terms jsonb NOT NULL,
    state text NOT NULL,
    requested text,
    waiting_for text,
    from_version integer NOT NULL,
    to_version integer NOT NULL,
    fingerprint text NOT NULL,
    accepted jsonb NOT NULL,
    hazards jsonb NOT NULL,
    warnings jsonb NOT NULL,
    retry_of uuid,
    requested_by text NOT NULL,
    reason text,
    error jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    prints jsonb DEFAULT '{}'::jsonb NOT NULL,
    displaces uuid,
    displaces_by text,
    estimate jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT plans_check CHECK (((displaces IS NULL) = (displaces_by IS NULL))),
    CONSTRAINT plans_displaces_by_check CHECK ((displaces_by = ANY (ARRAY['preempt'::text, 'supersede'::text]))),
    CONSTRAINT plans_requested_check CHECK ((requested = ANY (ARRAY['pause'::text, 'cancel'::text, 'supersede'::text]))),
    CONSTRAINT plans_state_check CHECK ((state = ANY (ARRAY['proposed'::text, 'queued'::text, 'running'::text, 'paused'::text, 'succeeded'::text, 'failed'::text, 'cancelled'::text, 'superseded'::text])))
);


--
-- Name: rollouts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rollouts (
    id uuid NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    document jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone
);


--
-- Name: rules; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rules (
    rule text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: sealing_key; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sealing_key (
    is_current boolean DEFAULT true NOT NULL,
    key_id text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT sealing_key_is_current_check CHECK (is_current)
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    digest bytea NOT NULL,
    token_id uuid NOT NULL,
    is_code boolean NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.steps (
    plan_id uuid NOT NULL,
    key text NOT NULL,
    "position" integer NOT NULL,
    kind text NOT NULL,
    title text NOT NULL,
    step jsonb NOT NULL,
    nodes jsonb NOT NULL,
    hazards jsonb NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    progress jsonb,
    error jsonb,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    CONSTRAINT steps_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'running'::text, 'done'::text, 'skipped'::text, 'failed'::text])))
);


--
-- Name: stream_tickets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.stream_tickets (
    digest bytea NOT NULL,
    token_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: testimonies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.testimonies (
    topology_id uuid NOT NULL,
    node text NOT NULL,
    instance text NOT NULL,
    saw text NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    topologies jsonb,
    digest bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    from_settings boolean,
    CONSTRAINT tokens_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'operator'::text, 'admin'::text])))
);


--
-- Name: topologies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topologies (
    id uuid NOT NULL,
    name text NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    version integer NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    created boolean DEFAULT false NOT NULL,
    last_seq bigint DEFAULT 0 NOT NULL,
    observation jsonb,
    observed_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    phase text,
    phase_since timestamp with time zone
);


--
-- Name: topology_nodes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topology_nodes (
    topology_id uuid NOT NULL,
    node_id uuid NOT NULL,
    kind text NOT NULL
);


--
-- Name: topology_versions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.topology_versions (
    topology_id uuid NOT NULL,
    version integer NOT NULL,
    parent integer,
    spec jsonb NOT NULL,
    layout jsonb NOT NULL,
    plan_id uuid,
    author text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: webhooks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.webhooks (
    id uuid NOT NULL,
    url text NOT NULL,
    events text[] NOT NULL,
    topologies text[],
    description text,
    nonce bytea NOT NULL,
    secret bytea NOT NULL,
    previous_nonce bytea,
    previous_secret bytea,
    previous_until timestamp with time zone,
    enabled boolean DEFAULT true NOT NULL,
    disabled_at timestamp with time zone,
    disabled_because text,
    failing_since timestamp with time zone,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT webhooks_disabled_because_check CHECK ((disabled_because = ANY (ARRAY['asked'::text, 'gone'::text, 'failing'::text])))
);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES
	(1, 'foundation', '2027-01-08 11:34:14.784404+00', true, '\x75f948b3da4b7641d8414c053531715246010949abc681614213d1fe52bd99ae52c775e0b4fcf7382835e0312ea245f2', 32690607),
	(2, 'leases', '2027-01-08 11:34:14.817675+00', true, '\x169c5b6542b22f3378e791cfb47cdcf9ecd9647b66e8c8a265147c5858f9e326523b41948da39a820063dd3ac0b1e667', 4885693),
	(3, 'idempotency', '2027-01-08 11:34:14.822774+00', true, '\x48b9ea2fed5dc04c6e4ca5b95cf9487a3e73d7041662ed293b13fa35e9cd34788c4e71b84714e4066406a932a5f61071', 1834136),
	(4, 'findings', '2027-01-08 11:34:14.824787+00', true, '\x81aa6ae26f60f13755de8797dfb58bfecee339b1eb6e3bc25d894c62b5b9ed6059075aa48f48a72c61d3aef588496684', 3968775),
	(5, 'estimates', '2027-01-08 11:34:14.828942+00', true, '\x78828fb4fdad856c449ad328319f4472265e794c4c315ce6a187ce922cb8e6e15e80010049708adaab7afc6829691c5e', 600595),
	(10, 'webhooks', '2027-01-08 11:34:14.82971+00', true, '\xd3fd391319c4fa4c9965a7a18423d376bfe06377bf865bf8281932503f519108c8337283d3dfea4225badfd22a2c8c64', 4010243);


--
-- Data for Name: ambiguous_names; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ambiguous_names VALUES
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '2027-01-08 11:35:40.140961+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '2027-01-08 11:35:40.140971+00');


--
-- Data for Name: audit; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.audit VALUES
	('01a2f513-f349-7473-bccd-4193758683c5', '2027-01-08 11:34:15.125716+00', '2027-01-08 11:34:15.125717+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/credentials', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f340-7328-a2e1-060727e8a2fe'),
	('01a2f513-f356-7473-b3b6-3b9c339bd779', '2027-01-08 11:34:15.139059+00', '2027-01-08 11:34:15.139059+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/webhooks', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f34f-7160-90d1-534fa0881786'),
	('01a2f513-f35e-7261-825f-6fe80ac37eff', '2027-01-08 11:34:15.147357+00', '2027-01-08 11:34:15.147357+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/webhooks', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f359-778d-945b-6efad84aa46c'),
	('01a2f513-f366-75ed-9f11-78919df92bff', '2027-01-08 11:34:15.155658+00', '2027-01-08 11:34:15.155658+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/webhooks', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f363-7229-bdd1-f6bf83896407'),
	('01a2f513-f375-72ad-b076-42e8029da462', '2027-01-08 11:34:15.170799+00', '2027-01-08 11:34:15.1708+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/session-codes', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f371-7278-9ff8-e19cbbf99133'),
	('01a2f513-f38a-7030-b4af-abd3d5158f13', '2027-01-08 11:34:15.191183+00', '2027-01-08 11:34:15.191183+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/tokens', NULL, NULL, NULL, 'done', 201, NULL, '01a2f513-f37b-73b6-b19b-d1dc95cc2f8b'),
	('01a2f513-f453-7434-93c4-39d23c8f7309', '2027-01-08 11:34:15.392852+00', '2027-01-08 11:34:15.392852+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'retired', '01a2f513-f3fe-7458-ae02-a9b02cccbb97', '01a2f513-f41a-70b7-9042-348849fab9e6', 'done', 202, NULL, '01a2f513-f3c2-71b2-aabc-9d1022633829'),
	('01a2f514-2db6-761e-a613-73ff8dfc65d6', '2027-01-08 11:34:30.076831+00', '2027-01-08 11:34:30.076832+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'DELETE', '/v1/topologies/retired', 'retired', '01a2f513-f3fe-7458-ae02-a9b02cccbb97', NULL, 'done', 204, NULL, '01a2f514-2d9a-73db-88e7-92efa60fc8ed'),
	('01a2f514-2de2-70a8-9b0a-8e11e9d45676', '2027-01-08 11:34:30.120971+00', '2027-01-08 11:34:30.120971+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'PATCH', '/v1/nodes/01a2f513-f41d-73f2-892c-8f483b458af8', NULL, NULL, NULL, 'done', 200, NULL, '01a2f514-2dca-74dd-9206-7af2e7f77d8a'),
	('01a2f514-2ece-777c-b06b-05262edeaffe', '2027-01-08 11:34:30.356998+00', '2027-01-08 11:34:30.356998+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'cache', '01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'done', 202, NULL, '01a2f514-2e7b-7402-b309-73de1b0a01f5'),
	('01a2f514-3083-7338-b45d-469d3a9a2f24', '2027-01-08 11:34:30.788296+00', '2027-01-08 11:34:30.788297+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'PUT', '/v1/topologies/cache', 'cache', '01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-305d-7479-95e9-84225caeaf3a', 'done', 202, NULL, '01a2f514-300e-7501-805c-e41060451776'),
	('01a2f514-319a-7667-9265-5ca43b112e0e', '2027-01-08 11:34:31.067819+00', '2027-01-08 11:34:31.06782+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/cache/plans', 'cache', '01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-317e-703e-9830-4ea77f71f728', 'done', 202, NULL, '01a2f514-3131-74b9-84a6-deb86f5d7d5e'),
	('01a2f514-3d78-76a6-937e-0cf1c37beb26', '2027-01-08 11:34:34.105802+00', '2027-01-08 11:34:34.105803+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/cache/plans', 'cache', '01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'done', 202, NULL, '01a2f514-3d17-735c-863e-33bdaad5a8c8'),
	('01a2f514-3f3c-7116-a5e9-9be9d040d44b', '2027-01-08 11:34:34.557721+00', '2027-01-08 11:34:34.557721+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'queue', '01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'done', 202, NULL, '01a2f514-3ede-7277-aaae-2870fa12a726'),
	('01a2f514-40a6-7758-b901-0c1c31aa6653', '2027-01-08 11:34:34.919572+00', '2027-01-08 11:34:34.919573+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'legacy', '01a2f514-4082-77ac-b531-19bf8f7799f2', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'done', 202, NULL, '01a2f514-406f-73e7-a53f-8ea94da1039d'),
	('01a2f514-812e-7616-a6df-6cd7735bd657', '2027-01-08 11:34:51.441955+00', '2027-01-08 11:34:51.441956+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/legacy/plans', 'legacy', '01a2f514-4082-77ac-b531-19bf8f7799f2', '01a2f514-8116-72ae-a468-23b5a0bf8e5c', 'done', 202, NULL, '01a2f514-80e7-7131-aca7-f7c885af3e75'),
	('01a2f514-8193-7702-abca-1faa652e290c', '2027-01-08 11:34:51.543198+00', '2027-01-08 11:34:51.543198+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/queue/plans', 'queue', '01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f514-817b-7382-9566-d50e39196420', 'done', 202, NULL, '01a2f514-812f-743a-b88d-f47b4fdd45ce'),
	('01a2f514-b6b1-744d-a3ba-08ff881fdde3', '2027-01-08 11:35:05.139001+00', '2027-01-08 11:35:05.139001+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/queue/findings/01a2f514-b66a-71fd-bc26-69ee14547df7/mute', 'queue', '01a2f514-3f02-74ec-9f56-20644a4f8f58', NULL, 'done', 200, NULL, '01a2f514-b68f-767d-9dfd-b9a5e6aa5594'),
	('01a2f514-b6cc-771d-8070-c78eb1d5411f', '2027-01-08 11:35:05.165867+00', '2027-01-08 11:35:05.165867+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/legacy/findings/01a2f514-80c5-7080-b875-6eb7b85d1236/mute', 'legacy', '01a2f514-4082-77ac-b531-19bf8f7799f2', NULL, 'done', 200, NULL, '01a2f514-b6bc-768f-8be9-cb384a45c747'),
	('01a2f514-bc5f-76c6-8a9f-9bc6b5693bc2', '2027-01-08 11:35:06.592556+00', '2027-01-08 11:35:06.592557+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'done', 202, NULL, '01a2f514-bbe4-73b3-9191-57ecdca17089'),
	('01a2f514-c5bf-7113-99fd-5f77fb1fb533', '2027-01-08 11:35:08.99209+00', '2027-01-08 11:35:08.992091+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-c59a-7123-a506-347e892fd2eb', 'done', 202, NULL, '01a2f514-c550-757a-a443-fa016c6c9437'),
	('01a2f514-c868-74b9-8f1a-d9a02209a3dc', '2027-01-08 11:35:09.673388+00', '2027-01-08 11:35:09.673389+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'done', 202, NULL, '01a2f514-c791-758c-940c-e3c3a3ce972a'),
	('01a2f514-d31c-740e-9157-ae8c6f5d1b55', '2027-01-08 11:35:12.414358+00', '2027-01-08 11:35:12.414359+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-d308-7071-839a-51dd037ece54', 'done', 202, NULL, '01a2f514-d202-775e-aa9b-d359f755e937'),
	('01a2f514-d3ef-75fe-beaf-2192d5543381', '2027-01-08 11:35:12.625054+00', '2027-01-08 11:35:12.625054+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-d3ca-73ac-8c09-5aba73db156a', 'done', 202, NULL, '01a2f514-d327-7665-8a8f-0fc6303568b5'),
	('01a2f514-d4e9-742b-915a-69225f3ff53a', '2027-01-08 11:35:12.874228+00', '2027-01-08 11:35:12.874229+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'done', 202, NULL, '01a2f514-d487-7314-8960-c9786fbfdac4'),
	('01a2f515-15de-75f4-bf3a-ae00298a4da0', '2027-01-08 11:35:29.502919+00', '2027-01-08 11:35:29.50292+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'PUT', '/v1/topologies/sessions', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'done', 202, NULL, '01a2f515-1570-73fc-ab43-a4642f1bba3f'),
	('01a2f515-1740-77d7-89ab-daab2cf8c5dc', '2027-01-08 11:35:29.857749+00', '2027-01-08 11:35:29.857749+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-1729-7364-847e-58143edbc76a', 'done', 202, NULL, '01a2f515-16c5-75db-9b1a-26fe1641f6bd'),
	('01a2f515-17ee-71c9-ad45-b374beee8a66', '2027-01-08 11:35:30.031112+00', '2027-01-08 11:35:30.031112+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-17c9-7377-87e1-2425c3358ff5', 'done', 202, NULL, '01a2f515-1747-75d1-aeed-d4b9421e5aea'),
	('01a2f515-1857-756d-a5e2-c9a5114d9a29', '2027-01-08 11:35:30.136012+00', '2027-01-08 11:35:30.136012+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-1841-76d3-8abd-42649eb9468b', 'done', 202, NULL, '01a2f515-17fb-7278-a203-5649ae62abc5'),
	('01a2f515-18bc-728f-b8ca-a02793b9409e', '2027-01-08 11:35:30.237124+00', '2027-01-08 11:35:30.237124+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'done', 202, NULL, '01a2f515-185a-77d2-bf6d-d70442ff0ffd'),
	('01a2f515-193e-764c-bb13-824747da5650', '2027-01-08 11:35:30.367574+00', '2027-01-08 11:35:30.367575+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-1909-72cc-9c69-d1765db83702', 'done', 202, NULL, '01a2f515-18be-7169-999c-1d912753fa60'),
	('01a2f515-19a6-731a-8c4e-c6feab58b145', '2027-01-08 11:35:30.471599+00', '2027-01-08 11:35:30.471599+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-198b-71aa-a1d7-137275e48009', 'done', 202, NULL, '01a2f515-1940-7747-99d1-999cc72d2b24'),
	('01a2f515-1a74-75a3-aa7a-6635d9849c5e', '2027-01-08 11:35:30.67712+00', '2027-01-08 11:35:30.67712+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-1a68-70b7-b676-137cc759fb0b', 'done', 202, NULL, '01a2f515-1a1b-7259-9ffa-05752d06b502'),
	('01a2f515-1c47-749c-9977-4512d82e94ca', '2027-01-08 11:35:31.144359+00', '2027-01-08 11:35:31.14436+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies', 'carts', '01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'done', 202, NULL, '01a2f515-1bce-7513-93b0-c9ae004eeb09'),
	('01a2f515-2b4f-725e-8f0e-c38bbc0222d2', '2027-01-08 11:35:34.992485+00', '2027-01-08 11:35:34.992486+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'done', 202, NULL, '01a2f515-2aee-70ea-a978-a3a97143f00b'),
	('01a2f515-2bdc-706b-97f1-20864be927b5', '2027-01-08 11:35:35.13306+00', '2027-01-08 11:35:35.13306+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-2bb8-70a7-9d73-bcd8465ea307', 'done', 202, NULL, '01a2f515-2b57-7100-a65d-ac0ba2869f0c'),
	('01a2f515-2c55-7316-b759-3e4c33a3ca8e', '2027-01-08 11:35:35.254072+00', '2027-01-08 11:35:35.254072+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/rollouts', NULL, NULL, NULL, 'done', 202, NULL, '01a2f515-2be1-7564-8d4c-c97f34394443'),
	('01a2f515-3573-778d-9e85-a5845aa47063', '2027-01-08 11:35:37.587922+00', '2027-01-08 11:35:37.587922+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/rollouts', NULL, NULL, NULL, 'done', 202, NULL, '01a2f515-350e-7458-b4d8-90f1c7e02bdc'),
	('01a2f515-361a-724a-a80d-ada23c574ea6', '2027-01-08 11:35:37.755118+00', '2027-01-08 11:35:37.755118+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'done', 202, NULL, '01a2f515-35c0-7179-9e96-98e11fac87f7'),
	('01a2f515-43d8-75a5-9f89-0357971a9c58', '2027-01-08 11:35:41.27657+00', '2027-01-08 11:35:41.276571+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'done', 202, NULL, '01a2f515-42fd-7242-acde-99349825078d'),
	('01a2f515-3a4c-7457-9019-c0081b3ac5c5', '2027-01-08 11:35:38.828901+00', '2027-01-08 11:35:38.828902+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/orders/plans', 'orders', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'done', 202, NULL, '01a2f515-39c5-716b-afbb-0a8a20d6ae0a'),
	('01a2f515-3bcd-724f-aaf5-3e7032cc4d96', '2027-01-08 11:35:39.214398+00', '2027-01-08 11:35:39.214399+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/sessions/plans', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'done', 202, NULL, '01a2f515-3b5f-7194-92c2-4dbdb6cb4daa'),
	('01a2f515-3c47-73b7-83d8-7be087adda02', '2027-01-08 11:35:39.337272+00', '2027-01-08 11:35:39.337272+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/plans/01a2f515-3baa-714a-a9ce-fb87126d1dfe/pause', 'sessions', '01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'done', 202, NULL, '01a2f515-3c26-70ac-9c1c-34e217dc3b23'),
	('01a2f515-3d6a-7782-965f-273767f1d9c0', '2027-01-08 11:35:39.62752+00', '2027-01-08 11:35:39.627521+00', 1, '01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', NULL, NULL, '127.0.0.1', 'POST', '/v1/topologies/carts/plans', 'carts', '01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-3d53-77f4-844a-494b41d54d63', 'done', 202, NULL, '01a2f515-3d06-75c2-9bb7-3f0e5c416d94');


--
-- Data for Name: automatic_failover; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.automatic_failover VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', 1),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', 1),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 1),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 2),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', 1);


--
-- Data for Name: automation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.automation VALUES
	(true, true, 50, NULL, NULL, NULL);


--
-- Data for Name: credentials; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.credentials VALUES
	('sessions', NULL, '\xf69dacbd9d19a3408a14d68b', '\xdd0ed8e0ac0cabf2c336c6bb9cc8104569ff46ecaf90ffa1c665e121c0246431dcf20b96da48c5e6d3a81dd37a846c', '2027-01-08 11:34:15.110304+00', NULL, '{127.0.0.0/16}', NULL, NULL, NULL);


--
-- Data for Name: decisions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.decisions VALUES
	('01a2f514-8be2-75bf-b635-82a48b890392', '01a2f514-4082-77ac-b531-19bf8f7799f2', '2027-01-08 11:34:54.18229+00', 'would_act', NULL, '{"why": "127.0.0.1:11011 is gone, and 127.0.0.1:11012 is the fittest of its replicas", "shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "since": "2027-01-08T11:34:53.139689407Z", "suspect": "127.0.0.1:11011", "verdict": "would_act", "evidence": [{"at": "2027-01-08T11:34:54.142570677Z", "by": "reeve recorded:30967", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-08T11:34:53.177120Z", "by": "reeve recorded:30724", "saw": "finds nothing that listens there", "says": "dead"}, {"at": "2027-01-08T11:34:54.136885936Z", "by": "127.0.0.1:11012", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "takes over", "node": "127.0.0.1:11012", "zone": "b", "offset": 14, "eligible": true, "priority": 100}], "possibly_lost": {"bytes": 0, "seconds": 1}}'),
	('01a2f514-8c2f-7225-aff7-a1c660cc0f19', '01a2f514-3f02-74ec-9f56-20644a4f8f58', '2027-01-08 11:34:54.255784+00', 'acted', '01a2f514-8c2b-7320-a463-5d9e76443a18', '{"why": "127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "since": "2027-01-08T11:34:53.143045384Z", "suspect": "127.0.0.1:11009", "verdict": "acted", "evidence": [{"at": "2027-01-08T11:34:54.167776721Z", "by": "reeve recorded:30967", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-08T11:34:53.245018Z", "by": "reeve recorded:30724", "saw": "finds nothing that listens there", "says": "dead"}, {"at": "2027-01-08T11:34:54.165557132Z", "by": "127.0.0.1:11008", "saw": "has lost its connection to it", "says": "dead"}, {"at": "2027-01-08T11:34:54.166460044Z", "by": "127.0.0.1:11010", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "takes over", "node": "127.0.0.1:11008", "zone": "a", "offset": 3346, "eligible": true, "priority": 100}, {"why": null, "node": "127.0.0.1:11010", "zone": "c", "offset": 3346, "eligible": true, "priority": 100}], "possibly_lost": {"bytes": 0, "seconds": 1}}'),
	('01a2f514-bb0e-721f-a2bb-057f9c15ebf5', '01a2f514-4082-77ac-b531-19bf8f7799f2', '2027-01-08 11:35:06.255157+00', 'refused', NULL, '{"why": "nobody can take over: 127.0.0.1:11012 holds no keys, while others have or had some", "shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "since": "2027-01-08T11:34:53.139689407Z", "suspect": "127.0.0.1:11011", "verdict": "refused", "evidence": [{"at": "2027-01-08T11:35:06.223568321Z", "by": "reeve recorded:30724", "saw": "cannot connect to it (connection refused)", "says": "dead"}, {"at": "2027-01-08T11:35:06.207249137Z", "by": "127.0.0.1:11012", "saw": "has lost its connection to it", "says": "dead"}], "candidates": [{"why": "holds no keys, while others have or had some", "node": "127.0.0.1:11012", "zone": "b", "offset": 14, "eligible": false, "priority": 100}]}');


--
-- Data for Name: deleted_events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deleted_events VALUES
	('', false, 1, '2027-01-08 11:34:15.347366+00');


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries OVERRIDING SYSTEM VALUE VALUES
	('cb94ef84-3f67-4ed7-8cf8-f402d1ba5f91', 2, '01a2f513-f364-702c-a600-37b10bc488c8', 142, 'finding.opened', 'pending', '[{"at": "2027-01-08T11:35:04.167268227Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 4}, {"at": "2027-01-08T11:35:09.234440917Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 0}]', 2, 2, '2999-01-01 00:00:00+00', '2027-01-08 11:35:04.157031+00', NULL),
	('316f76e5-8faa-4e44-927b-156cb2300a33', 4, '01a2f513-f364-702c-a600-37b10bc488c8', 143, 'finding.detected', 'pending', '[{"at": "2027-01-08T11:35:05.076810874Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 5}, {"at": "2027-01-08T11:35:10.911872829Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}]', 2, 2, '2999-01-01 00:00:00+00', '2027-01-08 11:35:05.071126+00', NULL),
	('c6331ad1-6f01-4d11-a24e-f91f371f8837', 1, '01a2f513-f352-7646-8a54-6c6935d40848', 26, 'topology.deleted', 'pending', '[{"at": "2027-01-08T11:34:30.076889095Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 9}, {"at": "2027-01-08T11:34:36.157022378Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 0}, {"at": "2027-01-08T11:35:10.912313074Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 5}]', 3, 3, '2999-01-01 00:00:00+00', '2027-01-08 11:34:30.065522+00', NULL),
	('ed3cf822-28a1-4a69-ae25-f3ee1fc9d254', 3, '01a2f513-f35a-7389-8b6a-89ab82fb497d', 143, 'finding.detected', 'pending', '[{"at": "2027-01-08T11:35:05.081597923Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 2}, {"at": "2027-01-08T11:35:10.912593559Z", "error": "127.0.0.1:11002: Connection refused (os error 111)", "status": null, "duration_ms": 0}]', 2, 2, '2999-01-01 00:00:00+00', '2027-01-08 11:35:05.071071+00', NULL);


--
-- Data for Name: drills; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.drills VALUES
	('01a2f514-817b-7382-9566-d50e39196420', '01a2f514-3f02-74ec-9f56-20644a4f8f58', '2027-01-08 11:34:51.589135+00', '2027-01-08 11:34:51.786814+00', '{"kind": "hand_over", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "outcome": "taken_over", "measured": {"errors": {"READONLY": 1}, "writes": 31, "lost_writes": 0, "unavailable_ms": 19}, "foretold_ms": {"at_most": 20, "at_least": 5}, "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008"}');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES
	(2, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:15.347727+00', '{"node": "01a2f513-f422-718a-baad-7378faf89104", "zone": "b", "address": "127.0.0.1:11005"}', NULL, 'admin'),
	(3, 1, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'topology.created', '2027-01-08 11:34:15.353392+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(4, 2, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.proposed', '2027-01-08 11:34:15.353443+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 5, "from_version": 0}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'admin'),
	(5, 3, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.queued', '2027-01-08 11:34:15.35345+00', '{}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'admin'),
	(6, 4, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'node.up', '2027-01-08 11:34:15.456107+00', '{"node": "127.0.0.1:11004"}', NULL, 'reeve'),
	(7, 5, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'node.up', '2027-01-08 11:34:15.456139+00', '{"node": "127.0.0.1:11005"}', NULL, 'reeve'),
	(8, 6, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.started', '2027-01-08 11:34:15.490797+00', '{}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(9, 7, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_started', '2027-01-08 11:34:15.524577+00', '{"kind": "configure", "step": "configure:127.0.0.1:11004", "nodes": ["127.0.0.1:11004"], "title": "Set maxmemory to 64mb on 127.0.0.1:11004"}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(10, 8, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_started', '2027-01-08 11:34:15.524627+00', '{"kind": "configure", "step": "configure:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Set maxmemory to 64mb on 127.0.0.1:11005"}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(11, 9, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_done', '2027-01-08 11:34:15.562472+00', '{"kind": "configure", "step": "configure:127.0.0.1:11004", "title": "Set maxmemory to 64mb on 127.0.0.1:11004", "attempts": 1}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(12, 10, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_done', '2027-01-08 11:34:15.562508+00', '{"kind": "configure", "step": "configure:127.0.0.1:11005", "title": "Set maxmemory to 64mb on 127.0.0.1:11005", "attempts": 1}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(13, 11, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_started', '2027-01-08 11:34:15.562515+00', '{"kind": "follow", "step": "follow:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Make 127.0.0.1:11005 a replica of 127.0.0.1:11004"}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(14, 12, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_done', '2027-01-08 11:34:15.609175+00', '{"kind": "follow", "step": "follow:127.0.0.1:11005", "title": "Make 127.0.0.1:11005 a replica of 127.0.0.1:11004", "attempts": 1}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(15, 13, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_started', '2027-01-08 11:34:15.609229+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11004", "nodes": ["127.0.0.1:11004"], "title": "Write the settings of 127.0.0.1:11004 to its config file"}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(16, 14, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_started', '2027-01-08 11:34:15.609237+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11005", "nodes": ["127.0.0.1:11005"], "title": "Write the settings of 127.0.0.1:11005 to its config file"}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(17, 15, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_done', '2027-01-08 11:34:15.662135+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11004", "title": "Write the settings of 127.0.0.1:11004 to its config file", "attempts": 1}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(18, 16, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.step_done', '2027-01-08 11:34:15.662186+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11005", "title": "Write the settings of 127.0.0.1:11005 to its config file", "attempts": 1}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(19, 17, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'plan.succeeded', '2027-01-08 11:34:15.69162+00', '{"marks_left": 0}', '01a2f513-f41a-70b7-9042-348849fab9e6', 'reeve'),
	(20, 18, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'finding.opened', '2027-01-08 11:34:18.5956+00', '{"rule": "drift", "title": "The nodes of `retired` are not as wanted", "detail": "Set maxmemory to 64mb on 127.0.0.1:11004", "remedy": {"text": "a plan with {\"intent\": {\"kind\": \"repair\"}} makes the nodes as the current version wants them", "intent": {"kind": "repair"}}, "finding": "01a2f514-00d7-710a-9de5-275e358a44ec", "subject": {}, "evidence": {"differences": [{"key": "configure:127.0.0.1:11004", "detail": "Set maxmemory to 64mb on 127.0.0.1:11004"}]}, "severity": "warning"}', NULL, 'reeve'),
	(21, 19, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'node.suspect', '2027-01-08 11:34:19.512244+00', '{"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-08T11:34:19.504898794Z", "message": "connection refused"}', NULL, 'reeve'),
	(22, 20, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'node.down', '2027-01-08 11:34:20.039725+00', '{"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-08T11:34:19.504898794Z", "message": "connection refused"}', NULL, 'reeve'),
	(23, 21, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'finding.detected', '2027-01-08 11:34:30.021847+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11005 does not answer", "detail": "127.0.0.1:11005 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has no replica that follows its primary now: should that fail too, nobody takes over", "remedy": {"text": "Start 127.0.0.1:11005 again. If it is gone for good, put another node in its place (replace_node), or take it out (remove_replica).", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11005"}}, "finding": "01a2f514-2d7c-71a5-8c2a-2f80c1c2676f", "subject": {"node": "127.0.0.1:11005"}, "evidence": {"code": "unreachable", "node": "127.0.0.1:11005", "since": "2027-01-08T11:34:19.504898794Z", "message": "connection refused"}, "severity": "warning"}', NULL, 'reeve'),
	(24, 22, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'finding.closed', '2027-01-08 11:34:30.064955+00', '{"rule": "drift", "title": "The nodes of `retired` are not as wanted", "finding": "01a2f514-00d7-710a-9de5-275e358a44ec", "subject": {}, "severity": "warning", "topology_deleted": true}', NULL, 'admin'),
	(25, 23, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'finding.resolved', '2027-01-08 11:34:30.064998+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11005 does not answer", "finding": "01a2f514-2d7c-71a5-8c2a-2f80c1c2676f", "subject": {"node": "127.0.0.1:11005"}, "severity": "warning", "topology_deleted": true}', NULL, 'admin'),
	(26, 24, '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', 'topology.deleted', '2027-01-08 11:34:30.065006+00', '{}', NULL, 'admin'),
	(27, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:30.329086+00', '{"node": "01a2f514-2eae-7009-9184-5a68b281a9b9", "zone": "a", "address": "127.0.0.1:11006"}', NULL, 'admin'),
	(28, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:30.32912+00', '{"node": "01a2f514-2eb3-77c4-a016-c30a27151c3e", "zone": "b", "address": "127.0.0.1:11007"}', NULL, 'admin'),
	(29, 1, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'topology.created', '2027-01-08 11:34:30.331027+00', '{"mode": "replication", "labels": {"team": "web"}, "version": 1}', NULL, 'admin'),
	(30, 2, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.proposed', '2027-01-08 11:34:30.331058+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 6, "from_version": 0}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'admin'),
	(31, 3, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.queued', '2027-01-08 11:34:30.331065+00', '{}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'admin'),
	(32, 4, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'node.up', '2027-01-08 11:34:30.407417+00', '{"node": "127.0.0.1:11006"}', NULL, 'reeve'),
	(33, 5, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'node.up', '2027-01-08 11:34:30.407452+00', '{"node": "127.0.0.1:11007"}', NULL, 'reeve'),
	(34, 6, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.started', '2027-01-08 11:34:30.422653+00', '{}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(35, 7, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.45558+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(36, 8, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.45565+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(43, 15, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.572806+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11006", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(44, 16, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.572845+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11007", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(45, 17, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.572853+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Write the settings of 127.0.0.1:11007 to its config file"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(48, 20, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.proposed', '2027-01-08 11:34:30.774157+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'admin'),
	(49, 21, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.queued', '2027-01-08 11:34:30.774206+00', '{}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'admin'),
	(50, 22, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'topology.changed', '2027-01-08 11:34:30.774214+00', '{"parent": 1, "version": 2}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'admin'),
	(54, 26, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_failed', '2027-01-08 11:34:30.868911+00', '{"kind": "configure", "step": "configure:127.0.0.1:11006", "error": {"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}, "final": true}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(55, 27, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.889894+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Write the settings of 127.0.0.1:11006 to its config file"}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(56, 28, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.889936+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Write the settings of 127.0.0.1:11007 to its config file"}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(59, 31, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.failed', '2027-01-08 11:34:30.940738+00', '{"error": {"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}, "marks_left": 0}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(65, 36, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'finding.detected', '2027-01-08 11:34:33.999234+00', '{"rule": "lost_data", "title": "127.0.0.1:11006 lost all its data in a restart", "detail": "127.0.0.1:11006 went from 1 key to 0: it started empty, so its keys hold only what clients have written since. Connected replicas copy that", "remedy": {"text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again. The setting `appendonly yes` prevents this. This finding closes after ten minutes."}, "finding": "01a2f514-3d03-7637-8989-6fecabf0f13b", "subject": {"node": "127.0.0.1:11006"}, "evidence": {"node": "127.0.0.1:11006", "keys_after": 0, "noticed_at": "2027-01-08T11:34:33.942288103Z", "keys_before": 1}, "severity": "warning"}', NULL, 'reeve'),
	(101, 11, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.succeeded', '2027-01-08 11:34:35.12391+00', '{"marks_left": 0}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(103, 12, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.proposed', '2027-01-08 11:34:51.423213+00', '{"intent": "add_replica", "reason": null, "to_version": 2, "steps_total": 2, "from_version": 1}', '01a2f514-8116-72ae-a468-23b5a0bf8e5c', 'admin'),
	(104, 19, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.proposed', '2027-01-08 11:34:51.522989+00', '{"intent": "drill", "reason": null, "to_version": 1, "steps_total": 5, "from_version": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'admin'),
	(105, 20, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.queued', '2027-01-08 11:34:51.523045+00', '{}', '01a2f514-817b-7382-9566-d50e39196420', 'admin'),
	(107, 22, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:51.600471+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11009", "nodes": ["127.0.0.1:11009", "127.0.0.1:11008", "127.0.0.1:11010"], "title": "Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(108, 23, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'failover.started', '2027-01-08 11:34:51.663678+00', '{"plan": "01a2f514-817b-7382-9566-d50e39196420", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "05f81cb5-c547-53e6-95bc-283e9e5243f0", "started_at": "2027-01-08T11:34:51.643440506Z", "detected_at": "2027-01-08T11:34:51.646152167Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "old_primary": "127.0.0.1:11008"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(109, 24, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'failover.completed', '2027-01-08 11:34:51.663728+00', '{"plan": "01a2f514-817b-7382-9566-d50e39196420", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "05f81cb5-c547-53e6-95bc-283e9e5243f0", "detected_at": "2027-01-08T11:34:51.646152167Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008", "completed_at": "2027-01-08T11:34:51.646152167Z", "unavailable_ms": {"at_most": 80, "at_least": 0}}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(110, 25, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'primary.changed', '2027-01-08 11:34:51.663736+00', '{"plan": "01a2f514-817b-7382-9566-d50e39196420", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "05f81cb5-c547-53e6-95bc-283e9e5243f0", "detected_at": "2027-01-08T11:34:51.646152167Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008", "completed_at": "2027-01-08T11:34:51.646152167Z", "unavailable_ms": {"at_most": 80, "at_least": 0}}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(113, 28, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:51.716464+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11008", "title": "Let writes to 127.0.0.1:11008 go on", "attempts": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(187, 38, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:09.057029+00', '{}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(37, 9, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.493333+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11006", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(38, 10, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.493465+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11007", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(39, 11, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.493473+00', '{"kind": "follow", "step": "follow:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(52, 24, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.85239+00', '{"kind": "configure", "step": "configure:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Set maxmemory-policy to nonsense on 127.0.0.1:11006"}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(53, 25, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.852443+00', '{"kind": "configure", "step": "configure:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Set maxmemory-policy to nonsense on 127.0.0.1:11007"}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(57, 29, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.927054+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11006", "title": "Write the settings of 127.0.0.1:11006 to its config file", "attempts": 1}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(58, 30, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.92709+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "title": "Write the settings of 127.0.0.1:11007 to its config file", "attempts": 1}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(61, 33, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'finding.opened', '2027-01-08 11:34:32.071518+00', '{"rule": "drift", "title": "The nodes of `cache` are not as wanted", "detail": "Set maxmemory-policy to nonsense on 127.0.0.1:11006; and 1 more difference", "remedy": {"text": "POST /v1/plans/01a2f514-305d-7479-95e9-84225caeaf3a/retry goes on with the replace_spec plan that did not succeed; or a plan with {\"intent\": {\"kind\": \"repair\"}} makes the nodes as the current version wants them; or a plan with {\"intent\": {\"kind\": \"revert\", \"version\": 1}} goes back to version 1, which undoes the last change; or a plan with {\"intent\": {\"kind\": \"accept_drift\"}} makes what is seen the wanted topology", "intent": {"kind": "repair"}}, "finding": "01a2f514-3585-75b0-9edd-0dbb41725f9f", "subject": {}, "evidence": {"differences": [{"key": "configure:127.0.0.1:11006", "detail": "Set maxmemory-policy to nonsense on 127.0.0.1:11006"}, {"key": "configure:127.0.0.1:11007", "detail": "Set maxmemory-policy to nonsense on 127.0.0.1:11007"}]}, "severity": "warning"}', NULL, 'reeve'),
	(66, 37, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.proposed', '2027-01-08 11:34:34.069897+00', '{"intent": "repair", "reason": null, "to_version": 2, "steps_total": 5, "from_version": 2}', '01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'admin'),
	(67, 38, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'finding.opened', '2027-01-08 11:34:34.135487+00', '{"rule": "emptied_primary", "title": "127.0.0.1:11006 is primary without the 1 keys that its shard had", "detail": "127.0.0.1:11006 was restarted or promoted with none, or few, of the 1 keys that the primary before had at offset 53; 127.0.0.1:11007 still holds keys", "remedy": {"text": "Have 127.0.0.1:11007 take over before it copies 127.0.0.1:11006: {\"kind\": \"failover\", \"method\": \"force\", \"to\": \"127.0.0.1:11007\"}."}, "finding": "01a2f514-3d8b-76a2-b72e-520db44bcb0e", "subject": {"node": "127.0.0.1:11006", "shard": "0518f56e-ea46-5df5-ba85-6fd799dbea8f"}, "evidence": {"node": "127.0.0.1:11006", "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2", "keys_before": 1, "offset_before": 53, "nodes_with_keys": ["127.0.0.1:11007"]}, "severity": "critical"}', NULL, 'reeve'),
	(106, 21, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.started', '2027-01-08 11:34:51.559695+00', '{}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(120, 35, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'drill.completed', '2027-01-08 11:34:51.787763+00', '{"kind": "hand_over", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "outcome": "taken_over", "measured": {"errors": {"READONLY": 1}, "writes": 31, "lost_writes": 0, "unavailable_ms": 19}, "foretold_ms": {"at_most": 20, "at_least": 5}, "new_primary": "127.0.0.1:11009", "old_primary": "127.0.0.1:11008"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(160, 11, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.733115+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11014", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(161, 12, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.733152+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11015", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(162, 13, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.733161+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11016", "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(163, 14, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.733168+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Assign slots 0-5460 to 127.0.0.1:11014"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(164, 15, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.733173+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Assign slots 5461-10921 to 127.0.0.1:11015"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(165, 16, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.733179+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Assign slots 10922-16383 to 127.0.0.1:11016"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(166, 17, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.772354+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11014", "title": "Assign slots 0-5460 to 127.0.0.1:11014", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(167, 18, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.772394+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11015", "title": "Assign slots 5461-10921 to 127.0.0.1:11015", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(168, 19, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.772403+00', '{"kind": "claim_slots", "step": "claim_slots:127.0.0.1:11016", "title": "Assign slots 10922-16383 to 127.0.0.1:11016", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(169, 20, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.77241+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 2 other nodes"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(170, 21, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.772416+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Introduce 127.0.0.1:11015 to 127.0.0.1:11016"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(40, 12, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.529515+00', '{"kind": "follow", "step": "follow:127.0.0.1:11007", "title": "Make 127.0.0.1:11007 a replica of 127.0.0.1:11006", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(41, 13, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.529706+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11006", "nodes": ["127.0.0.1:11006"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(42, 14, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_started', '2027-01-08 11:34:30.52972+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11007", "nodes": ["127.0.0.1:11007"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007"}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(78, 8, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:34.647548+00', '{"kind": "follow", "step": "follow:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Make 127.0.0.1:11009 a replica of 127.0.0.1:11008"}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(79, 9, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:34.647607+00', '{"kind": "follow", "step": "follow:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Make 127.0.0.1:11010 a replica of 127.0.0.1:11008"}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(80, 10, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:34.706704+00', '{"kind": "follow", "step": "follow:127.0.0.1:11009", "title": "Make 127.0.0.1:11009 a replica of 127.0.0.1:11008", "attempts": 1}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(81, 11, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:34.706757+00', '{"kind": "follow", "step": "follow:127.0.0.1:11010", "title": "Make 127.0.0.1:11010 a replica of 127.0.0.1:11008", "attempts": 1}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(82, 12, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:34.706766+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Wait until 127.0.0.1:11010 has the data of 127.0.0.1:11008"}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(98, 8, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.step_done', '2027-01-08 11:34:35.06079+00', '{"kind": "follow", "step": "follow:127.0.0.1:11012", "title": "Make 127.0.0.1:11012 a replica of 127.0.0.1:11011", "attempts": 1}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(99, 9, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.step_started', '2027-01-08 11:34:35.060834+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11012", "nodes": ["127.0.0.1:11012"], "title": "Write the settings of 127.0.0.1:11012 to its config file"}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(219, 70, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:12.596643+00', '{"intent": "rebalance", "reason": null, "to_version": 4, "steps_total": 3, "from_version": 3}', '01a2f514-d3ca-73ac-8c09-5aba73db156a', 'admin'),
	(239, 18, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.107875+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "title": "Write the settings of 127.0.0.1:11020 to its config file", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(46, 18, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.step_done', '2027-01-08 11:34:30.605291+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11007", "title": "Write the settings of 127.0.0.1:11007 to its config file", "attempts": 1}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(47, 19, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.succeeded', '2027-01-08 11:34:30.631372+00', '{"marks_left": 0}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'reeve'),
	(62, NULL, NULL, NULL, 'node.suspect', '2027-01-08 11:34:32.993099+00', '{"code": "unreachable", "node": "127.0.0.1:11004", "since": "2027-01-08T11:34:32.983636428Z", "message": "no answer within 1000 ms"}', NULL, 'reeve'),
	(88, 18, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.succeeded', '2027-01-08 11:34:34.826769+00', '{"marks_left": 0}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(94, 4, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'node.up', '2027-01-08 11:34:34.975883+00', '{"node": "127.0.0.1:11011"}', NULL, 'reeve'),
	(95, 5, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'node.up', '2027-01-08 11:34:34.975925+00', '{"node": "127.0.0.1:11012"}', NULL, 'reeve'),
	(96, 6, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.started', '2027-01-08 11:34:34.99749+00', '{}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(97, 7, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.step_started', '2027-01-08 11:34:35.031401+00', '{"kind": "follow", "step": "follow:127.0.0.1:11012", "nodes": ["127.0.0.1:11012"], "title": "Make 127.0.0.1:11012 a replica of 127.0.0.1:11011"}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(102, NULL, NULL, NULL, 'node.down', '2027-01-08 11:34:40.988002+00', '{"code": "unreachable", "node": "127.0.0.1:11004", "since": "2027-01-08T11:34:32.983636428Z", "message": "no answer within 1000 ms"}', NULL, 'reeve'),
	(111, 26, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:51.674753+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11009", "title": "Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008", "attempts": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(112, 27, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:51.674796+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Let writes to 127.0.0.1:11008 go on"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(156, 7, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:06.658435+00', '{}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(157, 8, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.69338+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(158, 9, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.69342+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(159, 10, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.693428+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(201, 52, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.up', '2027-01-08 11:35:09.72488+00', '{"node": "127.0.0.1:11018"}', NULL, 'reeve'),
	(202, 53, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:09.734191+00', '{}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(203, 54, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.76172+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 4 other nodes"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(204, 55, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.761757+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Introduce 127.0.0.1:11017 to 3 other nodes"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(205, 56, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.761765+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Introduce 127.0.0.1:11015 to 2 other nodes"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(206, 57, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.761772+00', '{"kind": "meet", "step": "meet:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Introduce 127.0.0.1:11016 to 127.0.0.1:11018"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(211, 62, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:11.345405+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11018", "nodes": ["127.0.0.1:11016", "127.0.0.1:11018"], "title": "Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(214, 65, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:11.823014+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11014:127.0.0.1:11018", "title": "Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(215, 66, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:11.823277+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11015:127.0.0.1:11018", "nodes": ["127.0.0.1:11015", "127.0.0.1:11018"], "title": "Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(217, 68, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.succeeded', '2027-01-08 11:35:12.087272+00', '{"marks_left": 0}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(220, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:12.861627+00', '{"node": "01a2f514-d4ca-73f9-a0df-45a5d388b7a5", "zone": "a", "address": "127.0.0.1:11019"}', NULL, 'admin'),
	(221, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:12.861675+00', '{"node": "01a2f514-d4cb-7068-9b22-a9bc98d3ccdb", "zone": "b", "address": "127.0.0.1:11020"}', NULL, 'admin'),
	(222, 1, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'topology.created', '2027-01-08 11:35:12.86339+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(223, 2, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:12.863439+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 6, "from_version": 0}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'admin'),
	(224, 3, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.queued', '2027-01-08 11:35:12.86345+00', '{}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'admin'),
	(225, 4, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'node.up', '2027-01-08 11:35:12.931827+00', '{"node": "127.0.0.1:11019"}', NULL, 'reeve'),
	(226, 5, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'node.up', '2027-01-08 11:35:12.931878+00', '{"node": "127.0.0.1:11020"}', NULL, 'reeve'),
	(233, 12, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.046838+00', '{"kind": "follow", "step": "follow:127.0.0.1:11020", "title": "Make 127.0.0.1:11020 a replica of 127.0.0.1:11019", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(234, 13, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:13.046887+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(235, 14, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:13.046898+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(240, 19, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.succeeded', '2027-01-08 11:35:13.126955+00', '{"marks_left": 0}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(51, 23, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.started', '2027-01-08 11:34:30.813534+00', '{}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'reeve'),
	(60, 32, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'plan.proposed', '2027-01-08 11:34:31.046552+00', '{"intent": "accept_drift", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 2}', '01a2f514-317e-703e-9830-4ea77f71f728', 'admin'),
	(63, 34, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'failover.detected', '2027-01-08 11:34:33.962281+00', '{"shard": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "failover": "fdca8a92-f8e2-5117-a782-c51b0ceea754", "detected_at": "2027-01-08T11:34:33.943499473Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "old_primary": "127.0.0.1:11006", "last_seen_at": "2027-01-08T11:34:33.934400806Z"}', NULL, 'reeve'),
	(64, 35, '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', 'failover.failed', '2027-01-08 11:34:33.962425+00', '{"shard": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "reason": "primary_returned", "failover": "fdca8a92-f8e2-5117-a782-c51b0ceea754", "failed_at": "2027-01-08T11:34:33.943499473Z", "detected_at": "2027-01-08T11:34:33.943499473Z", "old_primary": "127.0.0.1:11006", "missing_keys": 1, "unavailable_ms": {"at_most": 961, "at_least": 0}}', NULL, 'reeve'),
	(68, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:34.532743+00', '{"node": "01a2f514-3f15-7494-a905-ce0b19d10851", "zone": "a", "address": "127.0.0.1:11008"}', NULL, 'admin'),
	(69, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:34.532776+00', '{"node": "01a2f514-3f18-71a8-aa56-9b2f685e643a", "zone": "b", "address": "127.0.0.1:11009"}', NULL, 'admin'),
	(70, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:34.53279+00', '{"node": "01a2f514-3f1a-7507-aea2-6a473953c838", "zone": "c", "address": "127.0.0.1:11010"}', NULL, 'admin'),
	(71, 1, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'topology.created', '2027-01-08 11:34:34.536929+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(72, 2, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.proposed', '2027-01-08 11:34:34.536959+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 4, "from_version": 0}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'admin'),
	(73, 3, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.queued', '2027-01-08 11:34:34.536968+00', '{}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'admin'),
	(74, 4, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'node.up', '2027-01-08 11:34:34.607986+00', '{"node": "127.0.0.1:11008"}', NULL, 'reeve'),
	(75, 5, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'node.up', '2027-01-08 11:34:34.608024+00', '{"node": "127.0.0.1:11009"}', NULL, 'reeve'),
	(76, 6, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'node.up', '2027-01-08 11:34:34.608032+00', '{"node": "127.0.0.1:11010"}', NULL, 'reeve'),
	(77, 7, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.started', '2027-01-08 11:34:34.621288+00', '{}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(83, 13, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:34.756613+00', '{"kind": "await_sync", "step": "await_sync:127.0.0.1:11010", "title": "Wait until 127.0.0.1:11010 has the data of 127.0.0.1:11008", "attempts": 1}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(84, 14, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:34.756652+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Write the settings of 127.0.0.1:11009 to its config file"}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(85, 15, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:34.756661+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(100, 10, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.step_done', '2027-01-08 11:34:35.108164+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11012", "title": "Write the settings of 127.0.0.1:11012 to its config file", "attempts": 1}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'reeve'),
	(117, 32, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:51.765782+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "title": "Write the settings of 127.0.0.1:11009 to its config file", "attempts": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(118, 33, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:51.765827+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "title": "Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients", "attempts": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(119, 34, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:51.765844+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(145, 18, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'finding.muted', '2027-01-08 11:35:05.159779+00', '{"rule": "unconfirmed_automation", "until": "2027-01-08T12:34:54Z", "reason": "its disk is being replaced", "finding": "01a2f514-80c5-7080-b875-6eb7b85d1236", "subject": {}}', NULL, 'admin'),
	(171, 22, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:06.820861+00', '{"kind": "await_agreement", "step": "await_agreement", "nodes": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"], "title": "Wait until all 3 nodes agree and replicate"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(172, 23, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.873466+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 2 other nodes", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(173, 24, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:06.87351+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "title": "Introduce 127.0.0.1:11015 to 127.0.0.1:11016", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(178, 29, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:08.521343+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11014", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11014", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(179, 30, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:08.521382+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11015", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11015", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(180, 31, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:08.521391+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11016", "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11016", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(182, 33, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:08.982712+00', '{"intent": "add_replica", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'admin'),
	(183, 34, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:08.982747+00', '{}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'admin'),
	(184, 35, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.registered', '2027-01-08 11:35:08.982918+00', '{"node": "01a2f514-c5b0-73a0-a1b9-8973769e0af6", "zone": "a", "address": "127.0.0.1:11017"}', NULL, 'admin'),
	(185, 36, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'topology.changed', '2027-01-08 11:35:08.982931+00', '{"parent": 1, "version": 2}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'admin'),
	(194, 45, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.221188+00', '{"kind": "replicate", "step": "replicate:127.0.0.1:11017", "title": "Make 127.0.0.1:11017 a replica of 127.0.0.1:11014", "attempts": 1}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(196, 47, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.succeeded', '2027-01-08 11:35:09.405622+00', '{"marks_left": 0}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(86, 16, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:34.807575+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "title": "Write the settings of 127.0.0.1:11009 to its config file", "attempts": 1}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(87, 17, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:34.807726+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'reeve'),
	(89, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:34.903877+00', '{"node": "01a2f514-408e-74b1-96b1-621e7f8eb5f2", "zone": "a", "address": "127.0.0.1:11011"}', NULL, 'admin'),
	(90, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:34:34.903919+00', '{"node": "01a2f514-408f-77b7-916f-fd264ed33186", "zone": "b", "address": "127.0.0.1:11012"}', NULL, 'admin'),
	(91, 1, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'topology.created', '2027-01-08 11:34:34.905841+00', '{"mode": "replication", "labels": {}, "version": 1}', NULL, 'admin'),
	(92, 2, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.proposed', '2027-01-08 11:34:34.905879+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 2, "from_version": 0}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'admin'),
	(93, 3, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'plan.queued', '2027-01-08 11:34:34.905887+00', '{}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'admin'),
	(144, 54, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'finding.muted', '2027-01-08 11:35:05.122729+00', '{"rule": "unreachable_node", "until": "2027-01-08T12:34:54Z", "reason": "its disk is being replaced", "finding": "01a2f514-b66a-71fd-bc26-69ee14547df7", "subject": {"node": "127.0.0.1:11009"}}', NULL, 'admin'),
	(153, 4, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.up', '2027-01-08 11:35:06.647693+00', '{"node": "127.0.0.1:11014"}', NULL, 'reeve'),
	(154, 5, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.up', '2027-01-08 11:35:06.64774+00', '{"node": "127.0.0.1:11015"}', NULL, 'reeve'),
	(155, 6, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.up', '2027-01-08 11:35:06.647749+00', '{"node": "127.0.0.1:11016"}', NULL, 'reeve'),
	(174, 25, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:08.483849+00', '{"kind": "await_agreement", "step": "await_agreement", "title": "Wait until all 3 nodes agree and replicate", "attempts": 1}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(175, 26, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:08.483889+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11014"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(176, 27, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:08.483897+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11015"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(177, 28, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:08.483904+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Restore cluster-node-timeout (1000) on 127.0.0.1:11016"}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(188, 39, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.088824+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Introduce 127.0.0.1:11014 to 3 other nodes"}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(189, 40, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.088871+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Introduce 127.0.0.1:11017 to 2 other nodes"}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(195, 46, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.392301+00', '{"kind": "await_agreement", "step": "await_agreement", "title": "Wait until all 4 nodes agree and replicate", "attempts": 1}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(216, 67, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:12.077547+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11015:127.0.0.1:11018", "title": "Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(114, 29, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:51.716503+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(115, 30, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:51.716598+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11009", "nodes": ["127.0.0.1:11009"], "title": "Write the settings of 127.0.0.1:11009 to its config file"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(116, 31, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:51.716605+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(146, 19, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'failover.suppressed', '2027-01-08 11:35:06.256325+00', '{"why": "nobody can take over: 127.0.0.1:11012 holds no keys, while others have or had some", "shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "since": "2027-01-08T11:34:53.139689407Z", "verdict": "refused", "old_primary": "127.0.0.1:11011", "possibly_lost": null}', NULL, 'reeve'),
	(181, 32, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.succeeded', '2027-01-08 11:35:08.528376+00', '{"marks_left": 0}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'reeve'),
	(191, 42, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.181282+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 3 other nodes", "attempts": 1}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(192, 43, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.181344+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "title": "Introduce 127.0.0.1:11017 to 2 other nodes", "attempts": 1}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(193, 44, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.181354+00', '{"kind": "replicate", "step": "replicate:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Make 127.0.0.1:11017 a replica of 127.0.0.1:11014"}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(197, 48, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:09.652774+00', '{"intent": "add_shard", "reason": null, "to_version": 3, "steps_total": 8, "from_version": 2}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'admin'),
	(198, 49, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:09.652843+00', '{}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'admin'),
	(199, 50, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.registered', '2027-01-08 11:35:09.652853+00', '{"node": "01a2f514-c850-76f4-977c-a92f037be45e", "zone": "b", "address": "127.0.0.1:11018"}', NULL, 'admin'),
	(200, 51, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'topology.changed', '2027-01-08 11:35:09.652861+00', '{"parent": 2, "version": 3}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'admin'),
	(121, 36, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.succeeded', '2027-01-08 11:34:51.796901+00', '{"marks_left": 0}', '01a2f514-817b-7382-9566-d50e39196420', 'reeve'),
	(122, 13, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'node.suspect', '2027-01-08 11:34:53.151544+00', '{"code": "unreachable", "node": "127.0.0.1:11011", "since": "2027-01-08T11:34:53.139689407Z", "message": "connection refused"}', NULL, 'reeve'),
	(123, 37, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'node.suspect', '2027-01-08 11:34:53.186483+00', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-08T11:34:53.143045384Z", "message": "connection refused"}', NULL, 'reeve'),
	(124, 14, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'node.down', '2027-01-08 11:34:53.730878+00', '{"code": "unreachable", "node": "127.0.0.1:11011", "since": "2027-01-08T11:34:53.139689407Z", "message": "connection refused"}', NULL, 'reeve'),
	(125, 15, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'failover.detected', '2027-01-08 11:34:53.730941+00', '{"shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "failover": "2f468fdd-f923-5802-96af-29b8916c2081", "detected_at": "2027-01-08T11:34:53.726736388Z", "detected_by": "01a2f514-831a-70e1-96b3-39e2bda8623a", "old_primary": "127.0.0.1:11011", "last_seen_at": "2027-01-08T11:34:52.298872359Z"}', NULL, 'reeve'),
	(126, 38, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'node.down', '2027-01-08 11:34:53.784807+00', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-08T11:34:53.143045384Z", "message": "connection refused"}', NULL, 'reeve'),
	(127, 39, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'failover.detected', '2027-01-08 11:34:53.784843+00', '{"shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "bbfdb037-74e3-5b86-b8c6-c85be3f31f0f", "detected_at": "2027-01-08T11:34:53.778858170Z", "detected_by": "01a2f514-831a-70e1-96b3-39e2bda8623a", "old_primary": "127.0.0.1:11009", "last_seen_at": "2027-01-08T11:34:52.231176288Z"}', NULL, 'reeve'),
	(128, 16, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'failover.suppressed', '2027-01-08 11:34:54.198945+00', '{"why": "127.0.0.1:11011 is gone, and 127.0.0.1:11012 is the fittest of its replicas", "shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "since": "2027-01-08T11:34:53.139689407Z", "verdict": "would_act", "old_primary": "127.0.0.1:11011", "possibly_lost": {"bytes": 0, "seconds": 1}}', NULL, 'reeve'),
	(129, 40, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.proposed', '2027-01-08 11:34:54.263724+00', '{"intent": "failover", "reason": "127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas", "to_version": 1, "steps_total": 3, "from_version": 1}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(130, 41, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.queued', '2027-01-08 11:34:54.263762+00', '{}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(131, 42, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.started', '2027-01-08 11:34:54.34695+00', '{}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(132, 43, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:54.392596+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11008", "nodes": ["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"], "title": "Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it"}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(133, 44, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'failover.started', '2027-01-08 11:34:54.452238+00', '{"plan": "01a2f514-8c2b-7320-a463-5d9e76443a18", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "bbfdb037-74e3-5b86-b8c6-c85be3f31f0f", "started_at": "2027-01-08T11:34:53.142419351Z", "detected_at": "2027-01-08T11:34:53.778858170Z", "detected_by": "01a2f514-831a-70e1-96b3-39e2bda8623a", "old_primary": "127.0.0.1:11009"}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(134, 45, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'failover.completed', '2027-01-08 11:34:54.452281+00', '{"plan": "01a2f514-8c2b-7320-a463-5d9e76443a18", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "bbfdb037-74e3-5b86-b8c6-c85be3f31f0f", "automatic": true, "detected_at": "2027-01-08T11:34:53.778858170Z", "detected_by": "01a2f514-831a-70e1-96b3-39e2bda8623a", "new_primary": "127.0.0.1:11008", "old_primary": "127.0.0.1:11009", "completed_at": "2027-01-08T11:34:54.433449918Z", "possibly_lost": {"bytes": 0, "seconds": 1}, "unavailable_ms": {"at_most": 2203, "at_least": 1226}}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(135, 46, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'primary.changed', '2027-01-08 11:34:54.452296+00', '{"plan": "01a2f514-8c2b-7320-a463-5d9e76443a18", "cause": "planned", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "failover": "bbfdb037-74e3-5b86-b8c6-c85be3f31f0f", "automatic": true, "detected_at": "2027-01-08T11:34:53.778858170Z", "detected_by": "01a2f514-831a-70e1-96b3-39e2bda8623a", "new_primary": "127.0.0.1:11008", "old_primary": "127.0.0.1:11009", "completed_at": "2027-01-08T11:34:54.433449918Z", "possibly_lost": {"bytes": 0, "seconds": 1}, "unavailable_ms": {"at_most": 2203, "at_least": 1226}}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(136, 47, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:54.473016+00', '{"kind": "hand_over", "step": "hand_over:127.0.0.1:11008", "title": "Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it", "attempts": 1}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(137, 48, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:54.473079+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "nodes": ["127.0.0.1:11008"], "title": "Write the settings of 127.0.0.1:11008 to its config file"}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(138, 49, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_started', '2027-01-08 11:34:54.47309+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "nodes": ["127.0.0.1:11010"], "title": "Write the settings of 127.0.0.1:11010 to its config file"}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(139, 50, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:54.534891+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11008", "title": "Write the settings of 127.0.0.1:11008 to its config file", "attempts": 1}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(140, 51, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.step_done', '2027-01-08 11:34:54.53493+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11010", "title": "Write the settings of 127.0.0.1:11010 to its config file", "attempts": 1}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(141, 52, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'plan.succeeded', '2027-01-08 11:34:54.543007+00', '{"marks_left": 1}', '01a2f514-8c2b-7320-a463-5d9e76443a18', 'reeve'),
	(142, 17, '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', 'finding.opened', '2027-01-08 11:35:04.156525+00', '{"rule": "no_primary", "title": "Shard 0 has no primary that answers", "detail": "127.0.0.1:11011 does not answer (connection refused); 127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys; nobody takes its writes", "remedy": {"text": "Start the old primary again: 127.0.0.1:11012 holds no keys. {\"kind\": \"failover\", \"shard\": \"0\", \"method\": \"force\", \"to\": \"127.0.0.1:11012\"} has the shard begin empty, and the old primary lose its data when it comes back."}, "finding": "01a2f514-b2da-76ef-b701-728d5ea82681", "subject": {"shard": "a5041caf-a98c-53ca-81ac-128b8a10653e"}, "evidence": {"shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "writes": "none", "members": ["127.0.0.1:11011 does not answer (connection refused)", "127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys"]}, "severity": "critical"}', NULL, 'reeve'),
	(147, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:06.568953+00', '{"node": "01a2f514-bc34-7456-9171-45ed97031d6e", "zone": "a", "address": "127.0.0.1:11014"}', NULL, 'admin'),
	(148, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:06.569002+00', '{"node": "01a2f514-bc35-767b-80c4-649572b14602", "zone": "b", "address": "127.0.0.1:11015"}', NULL, 'admin'),
	(143, 53, '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', 'finding.detected', '2027-01-08 11:35:05.070535+00', '{"rule": "unreachable_node", "title": "127.0.0.1:11009 does not answer", "detail": "127.0.0.1:11009 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has 1 replica left", "remedy": {"text": "Start 127.0.0.1:11009 again. If it is gone for good, put another node in its place (replace_node), or take it out (remove_replica).", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}}, "finding": "01a2f514-b66a-71fd-bc26-69ee14547df7", "subject": {"node": "127.0.0.1:11009"}, "evidence": {"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-08T11:34:53.143045384Z", "message": "connection refused"}, "severity": "warning"}', NULL, 'reeve'),
	(149, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:06.56901+00', '{"node": "01a2f514-bc36-724b-ad3a-4bf2743b5785", "zone": "c", "address": "127.0.0.1:11016"}', NULL, 'admin'),
	(150, 1, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'topology.created', '2027-01-08 11:35:06.572016+00', '{"mode": "cluster", "labels": {}, "version": 1}', NULL, 'admin'),
	(151, 2, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:06.572069+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 12, "from_version": 0}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'admin'),
	(152, 3, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:06.572078+00', '{}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'admin'),
	(186, 37, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'node.up', '2027-01-08 11:35:09.049428+00', '{"node": "127.0.0.1:11017"}', NULL, 'reeve'),
	(190, 41, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:09.11769+00', '{"kind": "await_agreement", "step": "await_agreement", "nodes": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"], "title": "Wait until all 4 nodes agree and replicate"}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'reeve'),
	(227, 6, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.started', '2027-01-08 11:35:12.94546+00', '{}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(207, 58, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.894072+00', '{"kind": "meet", "step": "meet:127.0.0.1:11014", "title": "Introduce 127.0.0.1:11014 to 4 other nodes", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(208, 59, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.89419+00', '{"kind": "meet", "step": "meet:127.0.0.1:11017", "title": "Introduce 127.0.0.1:11017 to 3 other nodes", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(209, 60, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.894199+00', '{"kind": "meet", "step": "meet:127.0.0.1:11015", "title": "Introduce 127.0.0.1:11015 to 2 other nodes", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(210, 61, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:09.894207+00', '{"kind": "meet", "step": "meet:127.0.0.1:11016", "title": "Introduce 127.0.0.1:11016 to 127.0.0.1:11018", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(212, 63, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:11.595678+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11018", "title": "Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018", "attempts": 1}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(213, 64, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:11.59572+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11014:127.0.0.1:11018", "nodes": ["127.0.0.1:11014", "127.0.0.1:11018"], "title": "Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018"}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'reeve'),
	(230, 9, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.018266+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(231, 10, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.018321+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11020", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(232, 11, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:13.018331+00', '{"kind": "follow", "step": "follow:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Make 127.0.0.1:11020 a replica of 127.0.0.1:11019"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(236, 15, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.07342+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(237, 16, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:13.073584+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11020", "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020", "attempts": 1}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(238, 17, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:13.073595+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Write the settings of 127.0.0.1:11020 to its config file"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(218, 69, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:12.403633+00', '{"intent": "remove_shard", "reason": null, "to_version": 4, "steps_total": 10, "from_version": 3}', '01a2f514-d308-7071-839a-51dd037ece54', 'admin'),
	(228, 7, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:12.982538+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(229, 8, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:12.982595+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while"}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'reeve'),
	(241, 20, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:29.495875+00', '{"intent": "replace_spec", "reason": null, "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'admin'),
	(242, 21, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.queued', '2027-01-08 11:35:29.496067+00', '{}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'admin'),
	(243, 22, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'topology.changed', '2027-01-08 11:35:29.496079+00', '{"parent": 1, "version": 2}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'admin'),
	(244, 23, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.started', '2027-01-08 11:35:29.556546+00', '{}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(245, 24, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:29.58364+00', '{"kind": "configure", "step": "configure:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11019"}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(246, 25, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:29.583757+00', '{"kind": "configure", "step": "configure:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11020"}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(247, 26, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:29.630494+00', '{"kind": "configure", "step": "configure:127.0.0.1:11019", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11019", "attempts": 1}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(248, 27, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:29.630636+00', '{"kind": "configure", "step": "configure:127.0.0.1:11020", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11020", "attempts": 1}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(249, 28, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:29.630646+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Write the settings of 127.0.0.1:11019 to its config file"}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(250, 29, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:29.630655+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "nodes": ["127.0.0.1:11020"], "title": "Write the settings of 127.0.0.1:11020 to its config file"}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(251, 30, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:29.675009+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11019", "title": "Write the settings of 127.0.0.1:11019 to its config file", "attempts": 1}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(252, 31, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:29.675082+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11020", "title": "Write the settings of 127.0.0.1:11020 to its config file", "attempts": 1}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(253, 32, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.succeeded', '2027-01-08 11:35:29.703647+00', '{"marks_left": 0}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'reeve'),
	(254, 33, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:29.844471+00', '{"intent": "revert", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 2}', '01a2f515-1729-7364-847e-58143edbc76a', 'admin'),
	(255, 34, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.005868+00', '{"intent": "replace_node", "reason": null, "to_version": 3, "steps_total": 7, "from_version": 2}', '01a2f515-17c9-7377-87e1-2425c3358ff5', 'admin'),
	(256, 35, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.118399+00', '{"intent": "remove_replica", "reason": null, "to_version": 3, "steps_total": 2, "from_version": 2}', '01a2f515-1841-76d3-8abd-42649eb9468b', 'admin'),
	(257, 36, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.215644+00', '{"intent": "dissolve", "reason": null, "to_version": 3, "steps_total": 4, "from_version": 2}', '01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'admin'),
	(258, 37, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.327868+00', '{"intent": "rolling_restart", "reason": null, "to_version": 2, "steps_total": 6, "from_version": 2}', '01a2f515-1909-72cc-9c69-d1765db83702', 'admin'),
	(259, 38, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.4586+00', '{"intent": "drain", "reason": null, "to_version": 3, "steps_total": 0, "from_version": 2}', '01a2f515-198b-71aa-a1d7-137275e48009', 'admin'),
	(260, 39, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.queued', '2027-01-08 11:35:30.458658+00', '{}', '01a2f515-198b-71aa-a1d7-137275e48009', 'admin'),
	(261, 40, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'topology.changed', '2027-01-08 11:35:30.458679+00', '{"parent": 2, "version": 3}', '01a2f515-198b-71aa-a1d7-137275e48009', 'admin'),
	(262, 41, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.started', '2027-01-08 11:35:30.517486+00', '{}', '01a2f515-198b-71aa-a1d7-137275e48009', 'reeve'),
	(263, 42, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.succeeded', '2027-01-08 11:35:30.547436+00', '{"marks_left": 0}', '01a2f515-198b-71aa-a1d7-137275e48009', 'reeve'),
	(264, 43, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:30.671409+00', '{"intent": "undrain", "reason": null, "to_version": 4, "steps_total": 0, "from_version": 3}', '01a2f515-1a68-70b7-b676-137cc759fb0b', 'admin'),
	(265, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:31.123414+00', '{"node": "01a2f515-1c1d-7018-a814-0eb77c9e486e", "zone": "a", "address": "127.0.0.1:11022"}', NULL, 'admin'),
	(266, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:31.123479+00', '{"node": "01a2f515-1c24-7137-8137-27ac308b27b7", "zone": "b", "address": "127.0.0.1:11023"}', NULL, 'admin'),
	(267, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:31.123488+00', '{"node": "01a2f515-1c26-765b-b7f7-fa021112b61d", "zone": "a", "address": "127.0.0.1:11024"}', NULL, 'admin'),
	(268, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:31.123494+00', '{"node": "01a2f515-1c27-728f-a423-2180ac388752", "zone": "b", "address": "127.0.0.1:11025"}', NULL, 'admin'),
	(269, NULL, NULL, NULL, 'node.registered', '2027-01-08 11:35:31.1235+00', '{"node": "01a2f515-1c28-7737-a25f-801c25dcf4e5", "zone": "c", "address": "127.0.0.1:11026"}', NULL, 'admin'),
	(270, 1, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'topology.created', '2027-01-08 11:35:31.129176+00', '{"mode": "sentinel", "labels": {}, "version": 1}', NULL, 'admin'),
	(271, 2, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.proposed', '2027-01-08 11:35:31.129233+00', '{"intent": "create", "reason": null, "to_version": 1, "steps_total": 10, "from_version": 0}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'admin'),
	(272, 3, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.queued', '2027-01-08 11:35:31.12939+00', '{}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'admin'),
	(273, 4, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'node.up', '2027-01-08 11:35:31.216645+00', '{"node": "127.0.0.1:11022"}', NULL, 'reeve'),
	(274, 5, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'node.up', '2027-01-08 11:35:31.216706+00', '{"node": "127.0.0.1:11023"}', NULL, 'reeve'),
	(275, 6, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'node.up', '2027-01-08 11:35:31.216715+00', '{"node": "127.0.0.1:11024"}', NULL, 'reeve'),
	(276, 7, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'node.up', '2027-01-08 11:35:31.216723+00', '{"node": "127.0.0.1:11025"}', NULL, 'reeve'),
	(277, 8, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'node.up', '2027-01-08 11:35:31.216794+00', '{"node": "127.0.0.1:11026"}', NULL, 'reeve'),
	(287, 18, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.410424+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11022", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(288, 19, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.410506+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(289, 20, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.410518+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(303, 33, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.proposed', '2027-01-08 11:35:36.439966+00', '{"intent": "apply_settings", "reason": "rollout 01a2f515-2c4c-73b6-9418-7159965be122", "to_version": 2, "steps_total": 4, "from_version": 1}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'admin'),
	(304, 34, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.queued', '2027-01-08 11:35:36.440017+00', '{}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'admin'),
	(305, 35, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'topology.changed', '2027-01-08 11:35:36.440026+00', '{"parent": 1, "version": 2}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'admin'),
	(321, 74, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:37.841808+00', '{"kind": "fail_over", "step": "fail_over:127.0.0.1:11017", "nodes": ["127.0.0.1:11017", "127.0.0.1:11014"], "title": "Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014"}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(322, 75, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'failover.started', '2027-01-08 11:35:37.904257+00', '{"plan": "01a2f515-3606-74b8-83ab-2f404a7a57ce", "cause": "planned", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "failover": "c869e58d-9f51-5b22-9799-dbfa67b7372c", "started_at": "2027-01-08T11:35:37.876985779Z", "detected_at": "2027-01-08T11:35:37.876985779Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "old_primary": "127.0.0.1:11014"}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(351, 53, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:39.372239+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while", "attempts": 1}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(352, 54, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:39.372299+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019"}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(355, 57, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:39.446188+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11021", "title": "Write the settings of 127.0.0.1:11021 to its config file", "attempts": 1}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(357, 46, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.proposed', '2027-01-08 11:35:39.608892+00', '{"intent": "failover", "reason": null, "to_version": 2, "steps_total": 6, "from_version": 2}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'admin'),
	(358, 47, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.queued', '2027-01-08 11:35:39.608946+00', '{}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'admin'),
	(375, 64, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:41.097891+00', '{"kind": "await_watch", "step": "await_watch", "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover", "attempts": 1}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(376, 65, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:41.097947+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Write the settings of 127.0.0.1:11022 to its config file, and disconnect its clients"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(377, 66, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:41.097957+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(278, 9, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.started', '2027-01-08 11:35:31.229793+00', '{}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(279, 10, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.272842+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(280, 11, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.273047+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(281, 12, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.305122+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11022", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(282, 13, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.305175+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(283, 14, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.305184+00', '{"kind": "follow", "step": "follow:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Make 127.0.0.1:11023 a replica of 127.0.0.1:11022"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(323, 76, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'failover.completed', '2027-01-08 11:35:38.004438+00', '{"plan": "01a2f515-3606-74b8-83ab-2f404a7a57ce", "cause": "planned", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "failover": "c869e58d-9f51-5b22-9799-dbfa67b7372c", "detected_at": "2027-01-08T11:35:37.876985779Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11017", "old_primary": "127.0.0.1:11014", "completed_at": "2027-01-08T11:35:37.876985779Z", "unavailable_ms": {"at_most": 62, "at_least": 0}}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(324, 77, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'primary.changed', '2027-01-08 11:35:38.004523+00', '{"plan": "01a2f515-3606-74b8-83ab-2f404a7a57ce", "cause": "planned", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "failover": "c869e58d-9f51-5b22-9799-dbfa67b7372c", "detected_at": "2027-01-08T11:35:37.876985779Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11017", "old_primary": "127.0.0.1:11014", "completed_at": "2027-01-08T11:35:37.876985779Z", "unavailable_ms": {"at_most": 62, "at_least": 0}}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(326, 79, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.succeeded', '2027-01-08 11:35:38.663587+00', '{"marks_left": 0}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(346, 48, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'node.up', '2027-01-08 11:35:39.258739+00', '{"node": "127.0.0.1:11021"}', NULL, 'reeve'),
	(360, 49, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:39.737068+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set replica-priority to 1 on 127.0.0.1:11023 for a while"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(284, 15, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.358932+00', '{"kind": "follow", "step": "follow:127.0.0.1:11023", "title": "Make 127.0.0.1:11023 a replica of 127.0.0.1:11022", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(285, 16, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.359061+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(286, 17, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.359072+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(290, 21, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.463937+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "title": "Write the settings of 127.0.0.1:11023 to its config file", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(291, 22, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.463999+00', '{"kind": "watch", "step": "watch:127.0.0.1:11024", "nodes": ["127.0.0.1:11024"], "title": "Have 127.0.0.1:11024 watch `queue` with quorum 2"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(292, 23, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.46401+00', '{"kind": "watch", "step": "watch:127.0.0.1:11025", "nodes": ["127.0.0.1:11025"], "title": "Have 127.0.0.1:11025 watch `queue` with quorum 2"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(293, 24, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.464019+00', '{"kind": "watch", "step": "watch:127.0.0.1:11026", "nodes": ["127.0.0.1:11026"], "title": "Have 127.0.0.1:11026 watch `queue` with quorum 2"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(294, 25, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.527333+00', '{"kind": "watch", "step": "watch:127.0.0.1:11024", "title": "Have 127.0.0.1:11024 watch `queue` with quorum 2", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(295, 26, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.527397+00', '{"kind": "watch", "step": "watch:127.0.0.1:11025", "title": "Have 127.0.0.1:11025 watch `queue` with quorum 2", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(296, 27, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:31.527406+00', '{"kind": "watch", "step": "watch:127.0.0.1:11026", "title": "Have 127.0.0.1:11026 watch `queue` with quorum 2", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(297, 28, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:31.527414+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(300, 31, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.proposed', '2027-01-08 11:35:34.962843+00', '{"intent": "add_sentinel", "reason": null, "to_version": 2, "steps_total": 5, "from_version": 1}', '01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'admin'),
	(330, 83, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:38.864255+00', '{}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(370, 59, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:40.931976+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "title": "Restore replica-priority (100) on 127.0.0.1:11023", "attempts": 1}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(371, 60, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:40.932043+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(298, 29, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:33.796018+00', '{"kind": "await_watch", "step": "await_watch", "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover", "attempts": 1}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(307, 37, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:36.558398+00', '{"kind": "configure", "step": "configure:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Set maxmemory-samples to 7 on 127.0.0.1:11022"}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(308, 38, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:36.55845+00', '{"kind": "configure", "step": "configure:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Set maxmemory-samples to 7 on 127.0.0.1:11023"}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(313, 43, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:36.673086+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "title": "Write the settings of 127.0.0.1:11022 to its config file", "attempts": 1}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(314, 44, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:36.673134+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "title": "Write the settings of 127.0.0.1:11023 to its config file", "attempts": 1}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(347, 49, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.started', '2027-01-08 11:35:39.264328+00', '{}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(368, 57, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:40.8616+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11022", "title": "Let writes to 127.0.0.1:11022 go on", "attempts": 1}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(369, 58, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:40.861656+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Restore replica-priority (100) on 127.0.0.1:11023"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(379, 95, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:41.254803+00', '{"intent": "reshard", "reason": null, "to_version": 5, "steps_total": 1, "from_version": 4}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'admin'),
	(380, 96, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:41.254858+00', '{}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'admin'),
	(381, 97, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'topology.changed', '2027-01-08 11:35:41.254869+00', '{"parent": 4, "version": 5}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'admin'),
	(383, 99, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:41.399057+00', '{"kind": "move_slots", "step": "move_slots:127.0.0.1:11016:127.0.0.1:11015", "nodes": ["127.0.0.1:11016", "127.0.0.1:11015"], "title": "Move 100 slots from 127.0.0.1:11016 to 127.0.0.1:11015"}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'reeve'),
	(299, 30, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.succeeded', '2027-01-08 11:35:33.81194+00', '{"marks_left": 0}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'reeve'),
	(309, 39, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:36.59691+00', '{"kind": "configure", "step": "configure:127.0.0.1:11022", "title": "Set maxmemory-samples to 7 on 127.0.0.1:11022", "attempts": 1}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(310, 40, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:36.59696+00', '{"kind": "configure", "step": "configure:127.0.0.1:11023", "title": "Set maxmemory-samples to 7 on 127.0.0.1:11023", "attempts": 1}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(311, 41, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:36.596969+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Write the settings of 127.0.0.1:11022 to its config file"}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(312, 42, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:36.596977+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11023", "nodes": ["127.0.0.1:11023"], "title": "Write the settings of 127.0.0.1:11023 to its config file"}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(327, 80, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:38.81876+00', '{"intent": "remove_replica", "reason": null, "to_version": 4, "steps_total": 5, "from_version": 3}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'admin'),
	(328, 81, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:38.818811+00', '{}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'admin'),
	(329, 82, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'topology.changed', '2027-01-08 11:35:38.818821+00', '{"parent": 3, "version": 4}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'admin'),
	(331, 84, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:38.91469+00', '{"kind": "leave", "step": "leave:127.0.0.1:11014", "nodes": ["127.0.0.1:11014"], "title": "Take 127.0.0.1:11014 out of the topology"}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(337, 90, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:39.056491+00', '{"kind": "forget", "step": "forget:127.0.0.1:11015", "title": "Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(338, 91, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:39.056544+00', '{"kind": "forget", "step": "forget:127.0.0.1:11016", "title": "Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(339, 92, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:39.056554+00', '{"kind": "forget", "step": "forget:127.0.0.1:11017", "title": "Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(340, 93, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:39.05657+00', '{"kind": "forget", "step": "forget:127.0.0.1:11018", "title": "Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014", "attempts": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(349, 51, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:39.340002+00', '{"kind": "configure", "step": "configure:127.0.0.1:11021", "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11021", "attempts": 1}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(350, 52, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:39.340056+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11019", "nodes": ["127.0.0.1:11019"], "title": "Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while"}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(361, 50, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:39.783251+00', '{"kind": "set_temporary", "step": "set_temporary:127.0.0.1:11023", "title": "Set replica-priority to 1 on 127.0.0.1:11023 for a while", "attempts": 1}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(362, 51, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:39.783301+00', '{"kind": "switch_over", "step": "switch_over:127.0.0.1:11023", "nodes": ["127.0.0.1:11026", "127.0.0.1:11023", "127.0.0.1:11022"], "title": "Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(301, 32, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.proposed', '2027-01-08 11:35:35.11075+00', '{"intent": "remove_sentinel", "reason": null, "to_version": 2, "steps_total": 3, "from_version": 1}', '01a2f515-2bb8-70a7-9d73-bcd8465ea307', 'admin'),
	(320, 73, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:37.804105+00', '{}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(302, NULL, NULL, NULL, 'rollout.started', '2027-01-08 11:35:35.249662+00', '{"why": null, "wave": null, "intent": "apply_settings", "reverts": null, "rollout": "01a2f515-2c4c-73b6-9418-7159965be122", "topologies_done": 0, "topologies_total": 1}', NULL, 'admin'),
	(306, 36, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.started', '2027-01-08 11:35:36.526923+00', '{}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(315, 45, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.succeeded', '2027-01-08 11:35:36.690963+00', '{"marks_left": 0}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'reeve'),
	(325, 78, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:38.642779+00', '{"kind": "fail_over", "step": "fail_over:127.0.0.1:11017", "title": "Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014", "attempts": 1}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'reeve'),
	(341, 94, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.succeeded', '2027-01-08 11:35:39.070497+00', '{"marks_left": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(342, 44, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.proposed', '2027-01-08 11:35:39.195613+00', '{"intent": "add_replica", "reason": null, "to_version": 4, "steps_total": 5, "from_version": 3}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'admin'),
	(343, 45, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.queued', '2027-01-08 11:35:39.195664+00', '{}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'admin'),
	(344, 46, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'node.registered', '2027-01-08 11:35:39.195675+00', '{"node": "01a2f515-3bb8-77c1-9461-63e67d45fd49", "zone": "c", "address": "127.0.0.1:11021"}', NULL, 'admin'),
	(345, 47, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'topology.changed', '2027-01-08 11:35:39.195686+00', '{"parent": 3, "version": 4}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'admin'),
	(353, 55, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_done', '2027-01-08 11:35:39.412003+00', '{"kind": "restore_settings", "step": "restore_settings:127.0.0.1:11019", "title": "Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019", "attempts": 1}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(354, 56, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:39.412062+00', '{"kind": "rewrite_config", "step": "rewrite_config:127.0.0.1:11021", "nodes": ["127.0.0.1:11021"], "title": "Write the settings of 127.0.0.1:11021 to its config file"}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(356, 58, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.paused', '2027-01-08 11:35:39.453894+00', '{"marks_left": 0, "waiting_for": "operator"}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(366, 55, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_done', '2027-01-08 11:35:40.142932+00', '{"kind": "switch_over", "step": "switch_over:127.0.0.1:11023", "title": "Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022", "attempts": 1}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(367, 56, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:40.142986+00', '{"kind": "release_writes", "step": "release_writes:127.0.0.1:11022", "nodes": ["127.0.0.1:11022"], "title": "Let writes to 127.0.0.1:11022 go on"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(316, NULL, NULL, NULL, 'rollout.wave_done', '2027-01-08 11:35:37.459091+00', '{"why": null, "wave": 1, "intent": "apply_settings", "reverts": null, "rollout": "01a2f515-2c4c-73b6-9418-7159965be122", "topologies_done": 1, "topologies_total": 1}', NULL, 'reeve'),
	(317, NULL, NULL, NULL, 'rollout.succeeded', '2027-01-08 11:35:37.459218+00', '{"why": null, "wave": null, "intent": "apply_settings", "reverts": null, "rollout": "01a2f515-2c4c-73b6-9418-7159965be122", "topologies_done": 1, "topologies_total": 1}', NULL, 'reeve'),
	(318, 71, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.proposed', '2027-01-08 11:35:37.742501+00', '{"intent": "failover", "reason": null, "to_version": 3, "steps_total": 1, "from_version": 3}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'admin'),
	(319, 72, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.queued', '2027-01-08 11:35:37.742603+00', '{}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', 'admin'),
	(332, 85, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_done', '2027-01-08 11:35:38.987622+00', '{"kind": "leave", "step": "leave:127.0.0.1:11014", "title": "Take 127.0.0.1:11014 out of the topology", "attempts": 1}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(333, 86, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:38.987676+00', '{"kind": "forget", "step": "forget:127.0.0.1:11015", "nodes": ["127.0.0.1:11015"], "title": "Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014"}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(334, 87, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:38.987689+00', '{"kind": "forget", "step": "forget:127.0.0.1:11016", "nodes": ["127.0.0.1:11016"], "title": "Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014"}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(335, 88, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:38.987697+00', '{"kind": "forget", "step": "forget:127.0.0.1:11017", "nodes": ["127.0.0.1:11017"], "title": "Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014"}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(336, 89, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.step_started', '2027-01-08 11:35:38.987704+00', '{"kind": "forget", "step": "forget:127.0.0.1:11018", "nodes": ["127.0.0.1:11018"], "title": "Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014"}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'reeve'),
	(348, 50, '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', 'plan.step_started', '2027-01-08 11:35:39.29956+00', '{"kind": "configure", "step": "configure:127.0.0.1:11021", "nodes": ["127.0.0.1:11021"], "title": "Set maxmemory to 64mb, the replication login on 127.0.0.1:11021"}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'reeve'),
	(372, 61, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'sentinel.switched', '2027-01-08 11:35:40.986702+00', '{"epoch": 1, "sentinel": "127.0.0.1:11024", "detected_at": "2027-01-08T11:35:40.970861383Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve'),
	(373, 62, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'sentinel.switched', '2027-01-08 11:35:40.986769+00', '{"epoch": 1, "sentinel": "127.0.0.1:11025", "detected_at": "2027-01-08T11:35:40.970861383Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve'),
	(374, 63, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'sentinel.switched', '2027-01-08 11:35:40.98678+00', '{"epoch": 1, "sentinel": "127.0.0.1:11026", "detected_at": "2027-01-08T11:35:40.970861383Z", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022"}', NULL, 'reeve'),
	(359, 48, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.started', '2027-01-08 11:35:39.701043+00', '{}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(363, 52, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'failover.started', '2027-01-08 11:35:40.119352+00', '{"plan": "01a2f515-3d53-77f4-844a-494b41d54d63", "cause": "planned", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "failover": "9a3d9ca2-c27d-5c26-8e8b-7e6acfaa060a", "started_at": "2027-01-08T11:35:39.819307510Z", "detected_at": "2027-01-08T11:35:40.084427681Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "old_primary": "127.0.0.1:11022"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(364, 53, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'failover.completed', '2027-01-08 11:35:40.119412+00', '{"plan": "01a2f515-3d53-77f4-844a-494b41d54d63", "cause": "planned", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "failover": "9a3d9ca2-c27d-5c26-8e8b-7e6acfaa060a", "detected_at": "2027-01-08T11:35:40.084427681Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022", "completed_at": "2027-01-08T11:35:40.084427681Z", "unavailable_ms": {"at_most": 336, "at_least": 154}}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(365, 54, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'primary.changed', '2027-01-08 11:35:40.119431+00', '{"plan": "01a2f515-3d53-77f4-844a-494b41d54d63", "cause": "planned", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "failover": "9a3d9ca2-c27d-5c26-8e8b-7e6acfaa060a", "detected_at": "2027-01-08T11:35:40.084427681Z", "detected_by": "01a2f513-f299-751f-a610-127bd8c5bc6e", "new_primary": "127.0.0.1:11023", "old_primary": "127.0.0.1:11022", "completed_at": "2027-01-08T11:35:40.084427681Z", "unavailable_ms": {"at_most": 336, "at_least": 154}}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(378, 67, '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', 'plan.step_started', '2027-01-08 11:35:41.194538+00', '{"kind": "await_watch", "step": "await_watch", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "title": "Wait until all 3 Sentinels know the deployment and could agree on a failover"}', '01a2f515-3d53-77f4-844a-494b41d54d63', 'reeve'),
	(382, 98, '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', 'plan.started', '2027-01-08 11:35:41.345957+00', '{}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'reeve');


--
-- Data for Name: findings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.findings VALUES
	('01a2f514-5b86-702d-8e62-12d05e755f3d', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'no_persistence', 'info', 'Primaries keep nothing on disk', 'On 127.0.0.1:11006 neither snapshots nor an append-only file are written. A primary that is restarted before a replica has taken over is empty, and the replicas copy that', '{"primaries": ["127.0.0.1:11006"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too. If the data may be lost, mute this.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}', '2027-01-08 11:34:41.798262+00', '2027-01-08 11:34:41.798262+00', NULL, 'listed'),
	('01a2f514-5b9f-743b-b9ff-bbdcf6a4d002', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11006 and 127.0.0.1:11007: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11006", "127.0.0.1:11007"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}', '2027-01-08 11:34:41.824204+00', '2027-01-08 11:34:41.824204+00', NULL, 'listed'),
	('01a2f514-6a76-7705-a54f-dc8b696b89f8', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11012: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11012"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}', '2027-01-08 11:34:45.622973+00', '2027-01-08 11:34:56.256593+00', NULL, 'listed'),
	('01a2f514-3d03-7637-8989-6fecabf0f13b', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'lost_data', 'warning', '127.0.0.1:11006 lost all its data in a restart', '127.0.0.1:11006 went from 1 key to 0: it started empty, so its keys hold only what clients have written since. Connected replicas copy that', '{"node": "127.0.0.1:11006", "keys_after": 0, "noticed_at": "2027-01-08T11:34:33.942288103Z", "keys_before": 1}', '{"node": "127.0.0.1:11006"}', '{"text": "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again. The setting `appendonly yes` prevents this. This finding closes after ten minutes."}', '2027-01-08 11:34:33.991231+00', '2027-01-08 11:35:37.939737+00', NULL, 'told'),
	('01a2f514-693d-70e6-a0ab-c336e9ca3f5f', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11008 and 127.0.0.1:11010: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11008", "127.0.0.1:11010"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 4820 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "4820mb"}}}', '2027-01-08 11:34:45.309881+00', '2027-01-08 11:34:55.533062+00', NULL, 'listed'),
	('01a2f514-3585-75b0-9edd-0dbb41725f9f', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'drift', 'warning', 'The nodes of `cache` are not as wanted', 'Set maxmemory-policy to nonsense on 127.0.0.1:11006; and 1 more difference', '{"differences": [{"key": "configure:127.0.0.1:11006", "detail": "Set maxmemory-policy to nonsense on 127.0.0.1:11006"}, {"key": "configure:127.0.0.1:11007", "detail": "Set maxmemory-policy to nonsense on 127.0.0.1:11007"}]}', '{}', '{"text": "POST /v1/plans/01a2f514-305d-7479-95e9-84225caeaf3a/retry goes on with the replace_spec plan that did not succeed; or a plan with {\"intent\": {\"kind\": \"repair\"}} makes the nodes as the current version wants them; or a plan with {\"intent\": {\"kind\": \"revert\", \"version\": 1}} goes back to version 1, which undoes the last change; or a plan with {\"intent\": {\"kind\": \"accept_drift\"}} makes what is seen the wanted topology", "intent": {"kind": "repair"}}', '2027-01-08 11:34:32.069678+00', '2027-01-08 11:35:39.854806+00', NULL, 'told'),
	('01a2f514-693a-739c-b90c-85edc20d43a4', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11008 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas copy that', '{"primaries": ["127.0.0.1:11008"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too. If the data may be lost, mute this.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}', '2027-01-08 11:34:45.30681+00', '2027-01-08 11:34:55.529176+00', NULL, 'listed'),
	('01a2f514-80c5-7080-b875-6eb7b85d1236', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'unconfirmed_automation', 'info', 'Reeve does not replace dead primaries yet', '`failover.mode` is `auto` since before Reeve could do that, so that it counts as `shadow`: Reeve decides and records, and promotes nobody', '{"mode": "auto", "counts_as": "shadow"}', '{}', '{"text": "If Reeve is to do it, send the spec again as it is (PUT /v1/topologies/legacy); if not, set `failover.mode` to `shadow`."}', '2027-01-08 11:34:51.333735+00', '2027-01-08 11:34:51.333735+00', NULL, 'listed'),
	('01a2f514-6a73-71c4-8ea3-d339f9111c3b', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11011 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas copy that', '{"primaries": ["127.0.0.1:11011"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too. If the data may be lost, mute this.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}', '2027-01-08 11:34:45.620303+00', '2027-01-08 11:34:45.620304+00', '2027-01-08 11:34:58.180714+00', 'listed'),
	('01a2f514-b66a-71fd-bc26-69ee14547df7', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'unreachable_node', 'warning', '127.0.0.1:11009 does not answer', '127.0.0.1:11009 does not answer (connection refused): start it, or correct the address or the firewall. Shard 0 has 1 replica left', '{"code": "unreachable", "node": "127.0.0.1:11009", "since": "2027-01-08T11:34:53.143045384Z", "message": "connection refused"}', '{"node": "127.0.0.1:11009"}', '{"text": "Start 127.0.0.1:11009 again. If it is gone for good, put another node in its place (replace_node), or take it out (remove_replica).", "intent": {"kind": "remove_replica", "node": "127.0.0.1:11009"}}', '2027-01-08 11:35:05.066808+00', '2027-01-08 11:35:39.517832+00', NULL, 'told'),
	('01a2f514-b2da-76ef-b701-728d5ea82681', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'no_primary', 'critical', 'Shard 0 has no primary that answers', '127.0.0.1:11011 does not answer (connection refused); 127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys; nobody takes its writes', '{"shard": "a5041caf-a98c-53ca-81ac-128b8a10653e", "writes": "none", "members": ["127.0.0.1:11011 does not answer (connection refused)", "127.0.0.1:11012 waits for 127.0.0.1:11011, with 0 keys"]}', '{"shard": "a5041caf-a98c-53ca-81ac-128b8a10653e"}', '{"text": "Start the old primary again: 127.0.0.1:11012 holds no keys. {\"kind\": \"failover\", \"shard\": \"0\", \"method\": \"force\", \"to\": \"127.0.0.1:11012\"} has the shard begin empty, and the old primary lose its data when it comes back."}', '2027-01-08 11:35:04.154795+00', '2027-01-08 11:35:41.563827+00', NULL, 'told'),
	('01a2f514-f97f-70c9-b8fb-7485e41e7d54', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11015, 127.0.0.1:11016, 127.0.0.1:11017 and 127.0.0.1:11018: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11017", "127.0.0.1:11018"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 3615 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "3615mb"}}}', '2027-01-08 11:35:22.23922+00', '2027-01-08 11:35:39.119962+00', NULL, 'listed'),
	('01a2f514-fedc-74c1-836c-decb8187c911', '01a2f514-d4ab-749d-83e8-21600892a13a', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11019 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas copy that', '{"primaries": ["127.0.0.1:11019"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too. If the data may be lost, mute this.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}', '2027-01-08 11:35:23.613603+00', '2027-01-08 11:35:23.613603+00', NULL, 'listed'),
	('01a2f514-f96e-71c7-98a2-293e48a8b077', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'majority_in_one_zone', 'info', 'Zone b has half of the primaries or more', '2 of 4 primaries are in zone b: when it fails, the others are no majority, and nobody takes over anywhere', '{"all": 4, "zone": "b", "there": 2}', '{}', '{"text": "Put nodes of one more zone in the place of some here (replace_node), so that no zone has half of them."}', '2027-01-08 11:35:22.222974+00', '2027-01-08 11:35:22.222974+00', NULL, 'listed'),
	('01a2f514-fee0-74a8-83ff-e2b6fb0fd454', '01a2f514-d4ab-749d-83e8-21600892a13a', 'unlimited_memory', 'info', 'Nodes have no memory limit', '`maxmemory` is 0 on 127.0.0.1:11019 and 127.0.0.1:11020: memory grows until the system ends the process', '{"nodes": ["127.0.0.1:11019", "127.0.0.1:11020"]}', '{}', '{"text": "Set `maxmemory` below what the machine has for each node: this plan gives each 7230 MiB, at which it evicts keys or refuses writes, as `maxmemory-policy` says. Where other programs run there, or a container has a lower limit, choose less.", "intent": {"kind": "apply_settings", "settings": {"maxmemory": "7230mb"}}}', '2027-01-08 11:35:23.61695+00', '2027-01-08 11:35:23.61695+00', '2027-01-08 11:35:29.742632+00', 'listed'),
	('01a2f515-152b-73b7-a004-e7393fe7053a', '01a2f514-d4ab-749d-83e8-21600892a13a', 'unconfirmed_automation', 'info', 'Reeve does not replace dead primaries yet', '`failover.mode` is `auto` since before Reeve could do that, so that it counts as `shadow`: Reeve decides and records, and promotes nobody', '{"mode": "auto", "counts_as": "shadow"}', '{}', '{"text": "If Reeve is to do it, send the spec again as it is (PUT /v1/topologies/sessions); if not, set `failover.mode` to `shadow`."}', '2027-01-08 11:35:29.323679+00', '2027-01-08 11:35:29.323679+00', '2027-01-08 11:35:29.748306+00', 'listed'),
	('01a2f514-f973-72f3-8bf8-559cc5441a36', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'no_replica', 'info', 'Shards have no replica', 'When the node of shard 0, 1, 2 and 3 fails, no other member has its data', '{"shards": ["0", "1", "2", "3"]}', '{}', '{"text": "Give each a replica (add_replica with a new node, or with a spare one). If the data may be lost, mute this."}', '2027-01-08 11:35:22.22781+00', '2027-01-08 11:35:39.115388+00', NULL, 'listed'),
	('01a2f514-f97c-77ee-a39b-9cecc82c4d48', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'no_persistence', 'info', 'A restart of a primary undoes writes, on its replicas too', 'On 127.0.0.1:11017 no append-only file is written. A primary that is restarted before a replica has taken over, as systemd and Kubernetes do, lacks all that came after its last snapshot, and the replicas copy that', '{"primaries": ["127.0.0.1:11017"]}', '{}', '{"text": "This plan turns the append-only file on. If the nodes are started with `--appendonly no`, change that too. If the data may be lost, mute this.", "intent": {"kind": "apply_settings", "settings": {"appendonly": "yes"}}}', '2027-01-08 11:35:22.236567+00', '2027-01-08 11:35:38.729757+00', '2027-01-08 11:35:39.117259+00', 'listed'),
	('01a2f514-3d8b-76a2-b72e-520db44bcb0e', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'emptied_primary', 'critical', '127.0.0.1:11006 is primary without the 1 keys that its shard had', '127.0.0.1:11006 was restarted or promoted with none, or few, of the 1 keys that the primary before had at offset 53; no replica has them any more', '{"node": "127.0.0.1:11006", "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2", "keys_before": 1, "offset_before": 53, "nodes_with_keys": []}', '{"node": "127.0.0.1:11006", "shard": "0518f56e-ea46-5df5-ba85-6fd799dbea8f"}', '{"text": "Copy the files in the data directories of all nodes of the shard to another place first (dump.rdb and appendonlydir in `CONFIG GET dir`): a server that saves or stops writes over them. If 127.0.0.1:11006 was only started with another `dir` or without its volume, the data is still there: copy that too. To restore it from those files or the last whole snapshot, stop the replicas first, so that none takes over, and then 127.0.0.1:11006; start it from the files. With an append-only file, it does not read a snapshot: start it with `appendonly no` then, and switch that on when it has loaded (CONFIG SET appendonly yes). Once that file is written, send CONFIG REWRITE, or the next start loads the snapshot again. If it comes up as a replica, as with guard.conf, send `redis-cli -h 127.0.0.1 -p 11006 REPLICAOF NO ONE`. Start the replicas only when it has loaded and is primary, or it copies one of them. What clients have written since the restart is then only in your copy. Start data nodes with persistence, or outside of clusters as replicas of a sibling, so that none comes back as an empty primary. If Reeve''s database was restored from a backup and 127.0.0.1:11006 had been removed since, use `reeve forget` and adopt the present primary instead. If the keys are not needed, mute this: it closes when the shard has as many again, and no member is down or cut off."}', '2027-01-08 11:34:34.123841+00', '2027-01-08 11:35:38.901889+00', NULL, 'told');


--
-- Data for Name: former_topologies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.former_topologies VALUES
	('01a2f513-f41d-73f2-892c-8f483b458af8', '01a2f513-f3fe-7458-ae02-a9b02cccbb97', '{}'),
	('01a2f513-f422-718a-baad-7378faf89104', '01a2f513-f3fe-7458-ae02-a9b02cccbb97', '{}');


--
-- Data for Name: history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.history VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', 60, '2027-01-08 11:34:00+00', '{"127.0.0.1:11006": {"keys": [1, 0], "clients": [2, 1], "lag_bytes": [null, null], "memory_bytes": [1465480, 1347048], "operations_per_second": [48, 44]}, "127.0.0.1:11007": {"keys": [1, 0], "clients": [3, 3], "lag_bytes": [0, 0], "memory_bytes": [1495232, 1452232], "operations_per_second": [67, 43]}}'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', 60, '2027-01-08 11:34:00+00', '{"127.0.0.1:11008": {"keys": [26, 0], "clients": [6, 4], "lag_bytes": [0, null], "memory_bytes": [1758608, 1695656], "operations_per_second": [72, 105]}, "127.0.0.1:11009": {"keys": [26], "clients": [4], "lag_bytes": [0], "memory_bytes": [1674912], "operations_per_second": [69]}, "127.0.0.1:11010": {"keys": [26, 0], "clients": [4, 5], "lag_bytes": [0, 0], "memory_bytes": [1554432, 1527200], "operations_per_second": [68, 103]}}'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', 60, '2027-01-08 11:34:00+00', '{"127.0.0.1:11011": {"keys": [0], "clients": [3], "lag_bytes": [null], "memory_bytes": [1418544], "operations_per_second": [59]}, "127.0.0.1:11012": {"keys": [0, 0], "clients": [3, 2], "lag_bytes": [0, null], "memory_bytes": [1392360, 1443816], "operations_per_second": [58, 558]}}'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 60, '2027-01-08 11:35:00+00', '{"127.0.0.1:11014": {"keys": [6], "clients": [4], "lag_bytes": [null], "memory_bytes": [2390552], "operations_per_second": [2363]}, "127.0.0.1:11015": {"keys": [10], "clients": [6], "lag_bytes": [null], "memory_bytes": [2438176], "operations_per_second": [2163]}, "127.0.0.1:11016": {"keys": [14], "clients": [6], "lag_bytes": [null], "memory_bytes": [2459688], "operations_per_second": [2164]}, "127.0.0.1:11017": {"keys": [6], "clients": [3], "lag_bytes": [0], "memory_bytes": [2153168], "operations_per_second": [274]}, "127.0.0.1:11018": {"keys": [9], "clients": [6], "lag_bytes": [null], "memory_bytes": [2377128], "operations_per_second": [5173]}}'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 60, '2027-01-08 11:35:00+00', '{"127.0.0.1:11019": {"keys": [0], "clients": [3], "lag_bytes": [null], "memory_bytes": [1478976], "operations_per_second": [228]}, "127.0.0.1:11020": {"keys": [0], "clients": [3], "lag_bytes": [0], "memory_bytes": [1466840], "operations_per_second": [228]}}');


--
-- Data for Name: idempotency_keys; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.idempotency_keys VALUES
	('01a2f513-f28e-759f-a7c8-f091188b139f', 'the-limited-token', '\x1709bd334c8b0f2d11fd66ea64c6699df9cb0c18e52d6a69d2eac595e34fd2bf', '01a2f513-f37d-7156-863b-52087cba565f', '2027-01-08 11:34:30.172307+00', '\x8218f0665f605be9df849288', '\xe407976509d3466d3a84f714704a92ed1ec894c058bebbbfb613a764ebcee4a71002574e5ed361b83f3aae2fd1d69003fed9130e4fb8389c3a22dfd5e375e1d9e153ecf3492ac2b9a87f76418560057daae82ce80ac17ce350a341fe9019f5c19f184350a7268f8f52659060457f62d2b1d52a1480e8910e7335068a6b3e6dd853137084afa24833c87399253a77aaf28f2eb86eb73e1f401c1be22cee0ac450efe017c54fb127506231c3cb0ac65b16e76c960996bdcf60254297ecb7e21b74327581aef79ab9b036820f0e33884a16c5a377ee67cb88f083bd5dc635fe0b402274ed8316dc0be1b6397b028fc6b88c37756f85ba99c49c26d5528e06a643ebb61538a755dc4bee2ecb863c8713f2256a1cff01191793aeed448f0333d819285e49cbf09ea18e56339894dba2735dadd13a8b4214c952f7738bdc730278e91308845f9d4057312ad95e4a458496ff00ebbae1153aeda1db23e6494a224e844a6f5ea27d665e55473084f2169bed6cc7e5afb271c0d33b30d73551ed5730b71efaeaf45df601e2d7e5ecda87448e2d224e33eec77306732ff9b8acaeb8dfb43f46089267f4e7f5e4a253f30410fa18c320cd2a7b510d19ac286b4f5267d53062d6f63cec29b5c2', '2999-01-01 00:00:00+00');


--
-- Data for Name: installation; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.installation VALUES
	('5cacc638-e5a1-464d-8ad9-5881c0d7522a', true);


--
-- Data for Name: instances; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.instances VALUES
	('01a2f513-f299-751f-a610-127bd8c5bc6e', 'recorded', 30724, '127.0.0.1:36681', '0.1.0', '2027-01-08 11:34:14.973284+00', '2027-01-08 11:35:41.305663+00', '2999-01-01 00:00:00+00', '{UUV2dyrBrAdE_tG5}', '127.0.0.1:11003');


--
-- Data for Name: leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.leases VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f513-f299-751f-a610-127bd8c5bc6e', 1, '2027-01-08 11:34:30.355958+00', '2999-01-01 00:00:00+00'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f513-f299-751f-a610-127bd8c5bc6e', 3, '2027-01-08 11:35:05.202669+00', '2999-01-01 00:00:00+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f513-f299-751f-a610-127bd8c5bc6e', 1, '2027-01-08 11:35:12.881548+00', '2999-01-01 00:00:00+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f513-f299-751f-a610-127bd8c5bc6e', 1, '2027-01-08 11:35:06.599914+00', '2999-01-01 00:00:00+00'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', '01a2f513-f299-751f-a610-127bd8c5bc6e', 3, '2027-01-08 11:35:06.150153+00', '2999-01-01 00:00:00+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f513-f299-751f-a610-127bd8c5bc6e', 1, '2027-01-08 11:35:31.154853+00', '2999-01-01 00:00:00+00');


--
-- Data for Name: marks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.marks VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', '127.0.0.1:11006', 'emptied:07148d6101c7b1fecd033f99e1ba88d04f56cbf2', '{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2"}}', NULL, '2027-01-08 11:34:33.949605+00'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '127.0.0.1:11009', 'deposed:127.0.0.1:11008:', '{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "forced": true, "offset": 3346, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-08T11:34:52.245750403Z", "successor_run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb"}}', '01a2f514-8c2b-7320-a463-5d9e76443a18', '2027-01-08 11:34:54.378602+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '127.0.0.1:11017', 'hold:c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13:1799408142824', '{"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "until": "2027-01-08T11:35:42.824289751Z", "elected": false}}', '01a2f515-3606-74b8-83ab-2f404a7a57ce', '2027-01-08 11:35:37.839452+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '127.0.0.1:11014', 'identity:5956dff483c0e2cd203a10012fdea2d1219459d5', '{"node": "127.0.0.1:11014", "what": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "mark": "identity"}}', '01a2f515-3a31-752b-9567-8ea36c0f601a', '2027-01-08 11:35:38.912236+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '127.0.0.1:11023', 'setting:replica-priority', '{"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}', '01a2f515-3d53-77f4-844a-494b41d54d63', '2027-01-08 11:35:39.730397+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '127.0.0.1:11023', 'unwritten', '{"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}', '01a2f515-3d53-77f4-844a-494b41d54d63', '2027-01-08 11:35:39.730397+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '127.0.0.1:11022', 'deposed:127.0.0.1:11023:194e139091e0352fc82448145723df0d9f72609f', '{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "forced": false, "offset": 1595, "replid": "324f203929f80b37227b9a0b258c1e90255a0942", "run_id": "194e139091e0352fc82448145723df0d9f72609f", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "324f203929f80b37227b9a0b258c1e90255a0942", "successor_run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb"}}', '01a2f515-3d53-77f4-844a-494b41d54d63', '2027-01-08 11:35:39.779912+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '127.0.0.1:11022', 'paused:1799408140254', '{"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-08T11:35:40.254855367Z"}}', '01a2f515-3d53-77f4-844a-494b41d54d63', '2027-01-08 11:35:39.779912+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '127.0.0.1:11022', 'unwritten', '{"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}', '01a2f515-3d53-77f4-844a-494b41d54d63', '2027-01-08 11:35:39.779912+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '127.0.0.1:11016', 'open:ac5d9669f416d914e6882c8cc3c457122caf4b14:41f5f332b8eda48f0fe2484e7052959eee9f67ad:14300-14399', '{"node": "127.0.0.1:11016", "what": {"to": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "from": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "mark": "open_slots", "slots": "14300-14399"}}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', '2027-01-08 11:35:41.394912+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '127.0.0.1:11015', 'open:ac5d9669f416d914e6882c8cc3c457122caf4b14:41f5f332b8eda48f0fe2484e7052959eee9f67ad:14300-14399', '{"node": "127.0.0.1:11015", "what": {"to": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "from": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "mark": "open_slots", "slots": "14300-14399"}}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', '2027-01-08 11:35:41.394912+00');


--
-- Data for Name: mutes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.mutes VALUES
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', 'unreachable_node', '{"node": "127.0.0.1:11009"}', '2999-01-01 00:00:00+00', 'its disk is being replaced', 'admin', '2027-01-08 11:35:05.117338+00'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', 'unconfirmed_automation', '{}', '2999-01-01 00:00:00+00', 'its disk is being replaced', 'admin', '2027-01-08 11:35:05.158742+00');


--
-- Data for Name: newer_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.newer_migrations VALUES
	(11, 'credential networks', '2027-01-08 11:34:14.836558+00', true, '\xed2385dc89adb77f8c555aabb9fcc667e53ac92c3b92ffe8d1f9421854ff9f459d7150726dec4f59314fe4f00c1501fd', 735959),
	(12, 'former topologies', '2027-01-08 11:34:14.838322+00', true, '\x56c1c1080c7de442a3aafcf41efb35aefae8cfbe15ef3816a429a71ce393a9de0968166142fea6d868d6513c2761be2d', 2857143),
	(13, 'sealing key', '2027-01-08 11:34:14.841905+00', true, '\x50b469cbe4ceb2258a2765d2ec9623d50354511447d6be60ea6edbb0a313959c303ceba9ac1df61f32a99bdd96f89980', 1924806),
	(14, 'settings token', '2027-01-08 11:34:14.844542+00', true, '\x7577478edc008855d529414cbc4bcf0500b9dbbfdf091587f5e62ce5a0f4169dd14b5cd27e39baabb49f2374277a2f65', 466183),
	(17, 'phase', '2027-01-08 11:34:14.845695+00', true, '\x5b5efa6fea0a5c0b6c198ef8b235fb20f5c986cb0f41d190d64cbff149d101a99cf139e2b8dbd636339cb0fe4e32cbd1', 512731),
	(18, 'findings of later rules', '2027-01-08 11:34:14.846841+00', true, '\x7d7ee098f903f4b6d50bcf14fc8fd7b2cef3ec5cc68266d7aff836ba0df1f58ee17b8c3bb014066a1efab0c888060204', 3696305),
	(19, 'findings fleet page', '2027-01-08 11:34:14.8547+00', true, '\x1028ef56f7c42c0d61374fa1c228d1156caa6062b1048d106400bb212e144666870c3ccb102db853e4abc02f7a669650', 847909),
	(20, 'waiting', '2027-01-08 11:34:14.856934+00', true, '\xbeb6f9b6d813c8dc76cf309b74bf2c67994a5a459ff95b6904935cb6b6ab04b79968b1e68eae7c22c17d9302b08e5ce1', 3128772),
	(21, 'tls', '2027-01-08 11:34:14.859285+00', true, '\xd33fc9ae2520746af478f1a18483c5d8eb146c226b0fe002d7956d925769ac935cd9e715729f434a93c2e0b5ebd6da4e', 3095580),
	(22, 'installation', '2027-01-08 11:34:14.863109+00', true, '\x9704a7e00b0fccd8981c63f09ee37917bd55ce3eb54122d606748fdbab7746f568d212575c4aabc3479a2d0ab893382b', 3261210),
	(100, 'retention', '2027-01-08 11:34:14.867016+00', true, '\x98e7c3af33a8648670aaac4d01ffcaf904bcd211cc2c6cd649e7ccd25503feb015fbc8b25a1b6b3076d407101b05596c', 1570052),
	(101, 'audit', '2027-01-08 11:34:14.869293+00', true, '\xf9a525f367733814a5c2d2e0542c849ab1b91ec61923979eb6f29d8d3155cba93b20fba3ae538b15a702962f898b7ea6', 6397596),
	(102, 'plans by topology', '2027-01-08 11:34:14.877698+00', true, '\xadaf271918b58ad227c28c7493d48d04fb9377bfc16c421fe9378f830afb19afe099bf19a9839680f71224cb96a60370', 843700),
	(103, 'plans by name', '2027-01-08 11:34:14.883062+00', true, '\xda9b57d0dd434fdadd7853c2d297f086d4f75d28c7da1f5896bb1ad7ce0d839f0acf30d07e65359084fb403223175f5e', 977542),
	(104, 'plans by end', '2027-01-08 11:34:14.884928+00', true, '\xdea40dcafb9bfa56d0f57c4eacd637114f4e0aa4860907d2976bb485fccdd36d1b55de7ccf621f6f5ac58eafafdb4cc1', 818684),
	(105, 'findings by end', '2027-01-08 11:34:14.886665+00', true, '\xd170e1d68e4fa90fdc095c6a2e6a41de1831e922b57649024895e8b808157dceca1ee26cb3dfa67efcc875eeb3a445ce', 777987),
	(106, 'deliveries that wait', '2027-01-08 11:34:14.888542+00', true, '\x8e6b192dde80458a485ff6daf841de6d211afb00e19a836be4120a35a6aff0a92c1f6d0cde1c3541dd335c47e7507aa9', 923150),
	(107, 'events by type', '2027-01-08 11:34:14.894111+00', true, '\xf45823253bb5d7f8133882720ef790dfb8c99244e81446e4887e17d2351de5a0e2bf0853954424f8ad8171a56e48a5f3', 4516642),
	(108, 'events by topology and type', '2027-01-08 11:34:14.895872+00', true, '\x8f9ff32e782b472193513256fce9559e6251db49a5993b33cab77f0511311da74c58915517c2a247ec8ea5800699cbf0', 820728),
	(109, 'plans by state', '2027-01-08 11:34:14.898518+00', true, '\x9537efe5dc80ab005e46e535dba2fed5a1a3f392b8e15b285fae987e3fc06b520211fc8ac142e735e0e73d7e53260074', 1032665),
	(110, 'plans by kind', '2027-01-08 11:34:14.90035+00', true, '\x7ee590d2ace119765a29a557489e69032d12292ae542cbd63cebfbbf3a72bb1f0569c6de0683bb23ec52c401e51019e6', 872134),
	(220, 'sessions', '2027-01-08 11:34:14.901215+00', true, '\xa14aac72d2e91a99c67eff62de921ec950cb0968375cb3a2798593d5e3a4d03f133ec5cd59063e803ddd4352a5cee32b', 1621859),
	(230, 'history', '2027-01-08 11:34:14.903526+00', true, '\x6781511575b1f44de7556eecd4792463720cf061a9856c91717ad39c223ab20a4faa12c5535a1acd4ac830482f422589', 1770157),
	(240, 'discovery', '2027-01-08 11:34:14.905992+00', true, '\x5041e02b5886d60306ad6f08235a28eb1385e14bdb3715ed40aaafd4315d6cdff47225b8c84ff91a941ae59d94aef3b8', 1292120),
	(260, 'decisions', '2027-01-08 11:34:14.908348+00', true, '\x28d531fd8e135fbb020e7c301648c51cd45980ac2dfd0805303bcb72677afb6e1a8167570b3702b8c2b17b7680fc0c84', 5337610),
	(270, 'rollouts', '2027-01-08 11:34:14.91459+00', true, '\x89bfe7f6af5306eb744be1e6ba8fef8d4ab82fd4b2e282f563df10ef163d4ac8fc4ca37a05f090cc9ec9deb0e2a54a64', 1821463),
	(271, 'proposers', '2027-01-08 11:34:14.917117+00', true, '\xd160410cad743a45d170fefba6c11d5e534cdb177f003de135aa0e6c5bdc1078f67888095c211ba4b4ce48ff5af58e31', 1396296),
	(280, 'drills', '2027-01-08 11:34:14.919244+00', true, '\xa0af17eb76f3804f514c5d6ab821b01f25f1b2b091902d2e1feaaf5dc1bec28997b592edc6e8f4fdf6e208199e148665', 2317943);


--
-- Data for Name: node_tls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.node_tls VALUES
	('01a2f513-f41d-73f2-892c-8f483b458af8', '{"ca": null, "verify": "ca"}');


--
-- Data for Name: nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.nodes VALUES
	('01a2f514-3f18-71a8-aa56-9b2f685e643a', '127.0.0.1:11009', 'b', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.143045384Z", "run_id": "42e9548be81195d50da24ce82e1d7e8efb4da479", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.245750403Z"}', '2027-01-08 11:35:39.500596+00', '2027-01-08 11:34:34.514343+00'),
	('01a2f513-f41d-73f2-892c-8f483b458af8', '127.0.0.1:11004', 'a', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:32.983636428Z", "run_id": "28b990deb9e67a9665d002eb5cf5a8017f1b882b", "contact": {"ip": "127.0.0.1", "port": 11004, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "no answer within 1000 ms", "timed_out": true, "reported_at": "2027-01-08T11:34:25.214355192Z"}', '2027-01-08 11:35:41.096076+00', '2027-01-08 11:34:15.322882+00'),
	('01a2f513-f422-718a-baad-7378faf89104', '127.0.0.1:11005', 'b', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:19.504898794Z", "run_id": "766fa8a7dbad70e18235429f54c6dffc8704cb59", "contact": {"ip": "127.0.0.1", "port": 11005, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:18.552006159Z"}', '2027-01-08 11:35:41.09611+00', '2027-01-08 11:34:15.322882+00'),
	('01a2f514-bc35-767b-80c4-649572b14602', '127.0.0.1:11015', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2425240, "client_bytes": 68872, "uncounted_bytes": 0}, "run_id": "d71d11f54e9c8bb380b23c250d2c246dfeb9b916", "cluster": {"open": [], "my_id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408141287, "commands": 28612, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13488128, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.291962486Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e56445d18724a69bcb61b0d9a26161de70c43585", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:41.336239+00', '2027-01-08 11:35:06.543456+00'),
	('01a2f514-bc36-724b-ad3a-4bf2743b5785', '127.0.0.1:11016', 'c', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2405936, "client_bytes": 68872, "uncounted_bytes": 0}, "run_id": "5124ae39166eebe2c11fdee9e7d37e8aef565fdc", "cluster": {"open": [], "my_id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408141288, "commands": 28633, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.293343694Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "aecdfebf7d83e33d7bdb7eb45399d40f12758798", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:41.336534+00', '2027-01-08 11:35:06.543456+00'),
	('01a2f514-408e-74b1-96b1-621e7f8eb5f2', '127.0.0.1:11011', 'a', NULL, '{}', NULL, 'data', false, 'down', '{"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.139689407Z", "run_id": "26d9e1e45d52305f0ee375db80161bf3539e962a", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.307088823Z"}', '2027-01-08 11:35:36.760176+00', '2027-01-08 11:34:34.893033+00'),
	('01a2f514-2eb3-77c4-a016-c30a27151c3e', '127.0.0.1:11007', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1445064, "client_bytes": 25896, "uncounted_bytes": 0}, "run_id": "71f341cc2317aa4393b9e9eec734365441219182", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11007", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799408136018, "commands": 3588, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12926976, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.019352804Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408070, "last_bgsave_ok": true}, "replication": {"offset": 84, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": true, "primary": "127.0.0.1:11006", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 66, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:36.037606+00', '2027-01-08 11:34:30.315786+00'),
	('01a2f514-bc34-7456-9171-45ed97031d6e', '127.0.0.1:11014', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2417328, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "facfe6ad144c9136aede65fe7455483702562031", "cluster": {"open": [], "my_id": "d4275af804a8eaffc02607f708aa0355388d5987", "peers": {"d4275af804a8eaffc02607f708aa0355388d5987": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"d4275af804a8eaffc02607f708aa0355388d5987": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799408141286, "commands": 30164, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13869056, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.290356397Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408138, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93"}, "offset": 94, "replid": "24a30fac98cec37c7f838d99038b545899145718", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:41.33662+00', '2027-01-08 11:35:06.543456+00'),
	('01a2f514-3f15-7494-a905-ce0b19d10851', '127.0.0.1:11008', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1691152, "client_bytes": 27200, "uncounted_bytes": 0}, "run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799408139474, "commands": 4833, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12894208, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.475703898Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3402, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3402, "address": "127.0.0.1:11010", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 3346, "uptime_seconds": 20}, {"offset": 3360, "uptime_seconds": 31}, {"offset": 3374, "uptime_seconds": 40}, {"offset": 3388, "uptime_seconds": 51}, {"offset": 3402, "uptime_seconds": 60}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 65, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:39.50064+00', '2027-01-08 11:34:34.514343+00'),
	('01a2f514-408f-77b7-916f-fd264ed33186', '127.0.0.1:11012', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1443752, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "d957bef226ebda3e5b07987baba4d0061034431d", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408136753, "commands": 23121, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12730368, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.753704405Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"offset": 14, "replid": "bdbe9d13493cdc2b6b79af4c5997ae19cca6e3dc", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 44, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 62, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:36.760212+00', '2027-01-08 11:34:34.893033+00'),
	('01a2f514-c5b0-73a0-a1b9-8973769e0af6', '127.0.0.1:11017', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2284144, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "e9f5e8e7ca453cd214da3c79d6bbf160a3eef43b", "cluster": {"open": [], "my_id": "93354d1714efb5ca7d3f73f72784d1513201ad16", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408141310, "commands": 5583, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13524992, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.322633339Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "76fe11e542ac52271501fd9cff4f3d626c5718fd"}, "offset": 42, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 31}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:41.336694+00', '2027-01-08 11:35:08.955163+00'),
	('01a2f514-c850-76f4-977c-a92f037be45e', '127.0.0.1:11018', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2343304, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "e9c446d080d3c0f86cf71cfe1ebeabd9ab3f5999", "cluster": {"open": [], "my_id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408141289, "commands": 37475, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.310934721Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084405abc47337cf7280a0ede3e4498b5b2103bb", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 3}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:41.336803+00', '2027-01-08 11:35:09.618964+00'),
	('01a2f514-2eae-7009-9184-5a68b281a9b9', '127.0.0.1:11006', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1340904, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11006", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799408136025, "commands": 2862, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12705792, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.026072093Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408073, "last_bgsave_ok": true}, "replication": {"offset": 84, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 84, "address": "127.0.0.1:11007", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}, {"offset": 14, "uptime_seconds": 10}, {"offset": 28, "uptime_seconds": 21}, {"offset": 42, "uptime_seconds": 30}, {"offset": 56, "uptime_seconds": 41}, {"offset": 70, "uptime_seconds": 50}, {"offset": 84, "uptime_seconds": 61}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 63, "cluster_enabled": false, "has_config_file": true, "connected_clients": 1, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:36.037695+00', '2027-01-08 11:34:30.315786+00'),
	('01a2f514-d4ca-73f9-a0df-45a5d388b7a5', '127.0.0.1:11019', 'a', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1520992, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799408139230, "commands": 2642, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12759040, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.231210161Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}, {"offset": 14, "uptime_seconds": 11}, {"offset": 75, "uptime_seconds": 17}, {"offset": 89, "uptime_seconds": 22}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-08 11:35:39.250076+00', '2027-01-08 11:35:12.831605+00'),
	('01a2f515-1c1d-7018-a814-0eb77c9e486e', '127.0.0.1:11022', 'a', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1596480, "client_bytes": 77856, "uncounted_bytes": 0}, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408140951, "commands": 2436, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13008896, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.954829527Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1609, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:40.977508+00', '2027-01-08 11:35:31.099101+00'),
	('01a2f515-3bb8-77c1-9461-63e67d45fd49', '127.0.0.1:11021', 'c', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1335864, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "2431176ad785dd98e087a8b41087d17d0f507e1b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408139240, "commands": 103, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12476416, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.241153600Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d0f4ba63824414bfaf8c70c1ce411546e53affd5", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 27}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-08 11:35:39.250201+00', '2027-01-08 11:35:39.179258+00'),
	('01a2f515-1c26-765b-b7f7-fa021112b61d', '127.0.0.1:11024', 'a', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "d110df81b4cd60d21eb79b5538e297eebfbd25a6", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc", "watches": {"queue": {"epoch": 1, "flags": ["master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 6, "offset": 1609, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "address": "127.0.0.1:11022", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 559, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.963958440Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:40.977588+00', '2027-01-08 11:35:31.099101+00'),
	('01a2f514-d4cb-7068-9b22-a9bc98d3ccdb', '127.0.0.1:11020', 'b', NULL, '{}', 'sessions', 'data', false, 'up', '{"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1497952, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408139238, "commands": 2615, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12763136, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.238964830Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 7, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}', '2027-01-08 11:35:39.250255+00', '2027-01-08 11:35:12.831605+00'),
	('01a2f515-1c24-7137-8137-27ac308b27b7', '127.0.0.1:11023', 'b', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1689888, "client_bytes": 75264, "uncounted_bytes": 0}, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23}, "clock_ms": 1799408140952, "commands": 2481, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.956026550Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1609, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 1595, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 1595, "uptime_seconds": 10}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:40.977628+00', '2027-01-08 11:35:31.099101+00'),
	('01a2f515-1c27-728f-a423-2180ac388752', '127.0.0.1:11025', 'b', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "1e0f353f3e74cb1e1f52691a9e3eb284243f4497", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "cd5478dbdf90d19078c4413801e612bfc8bffa48", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 523, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.957018789Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:40.977687+00', '2027-01-08 11:35:31.099101+00'),
	('01a2f515-1c28-7737-a25f-801c25dcf4e5', '127.0.0.1:11026', 'c', NULL, '{}', NULL, 'sentinel', false, 'up', '{"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c838f3399924b0f284baadf81bbbf4466caee86a", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 528, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.957704854Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:40.977727+00', '2027-01-08 11:35:31.099101+00'),
	('01a2f514-3f1a-7507-aea2-6a473953c838', '127.0.0.1:11010', 'c', NULL, '{}', NULL, 'data', false, 'up', '{"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1499632, "client_bytes": 31264, "uncounted_bytes": 0}, "run_id": "521b5a78afdf6b68e0ca6ae3338d0e6140fd2988", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799408139473, "commands": 4678, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.475468797Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3402, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 5, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 65, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}', '2027-01-08 11:35:39.500767+00', '2027-01-08 11:34:34.514343+00');


--
-- Data for Name: observations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.observations VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', '2027-01-08 11:34:38.946428+00', '{"marks": [{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2"}}], "nodes": {"127.0.0.1:11006": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1298776, "client_bytes": 26368, "uncounted_bytes": 0}, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11006", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799408078931, "commands": 343, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12705792, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:34:38.938546823Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408073, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11007", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 5, "cluster_enabled": false, "has_config_file": true, "connected_clients": 1, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11007": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1431696, "client_bytes": 33040, "uncounted_bytes": 0}, "run_id": "71f341cc2317aa4393b9e9eec734365441219182", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11007", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799408078931, "commands": 1122, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12795904, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:34:38.940293526Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408070, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": true, "primary": "127.0.0.1:11006", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 8, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11006": 1, "127.0.0.1:11007": 1}, "node": "127.0.0.1:11006", "epoch": 0, "offset": 53, "run_id": "5ead229bc6fb2faa8dd1eb370edbbb1fb6ff1405", "seen_at": "2027-01-08T11:34:32.985575421Z"}}'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '2027-01-08 11:35:05.240409+00', '{"marks": [{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "forced": true, "offset": 3346, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-08T11:34:52.245750403Z", "successor_run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb"}}], "nodes": {"127.0.0.1:11008": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1695656, "client_bytes": 34840, "uncounted_bytes": 0}, "run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799408105228, "commands": 3285, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12894208, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:05.230017492Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3360, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3360, "address": "127.0.0.1:11010", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 3346, "uptime_seconds": 20}, {"offset": 3360, "uptime_seconds": 31}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 31, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11009": {"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.143045384Z", "run_id": "42e9548be81195d50da24ce82e1d7e8efb4da479", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.245750403Z"}, "127.0.0.1:11010": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1527200, "client_bytes": 36664, "uncounted_bytes": 0}, "run_id": "521b5a78afdf6b68e0ca6ae3338d0e6140fd2988", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799408105229, "commands": 3199, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:05.231254930Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3360, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 1, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 31, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11008": 7, "127.0.0.1:11009": 7, "127.0.0.1:11010": 7}, "node": "127.0.0.1:11009", "epoch": 0, "offset": 692, "run_id": "42e9548be81195d50da24ce82e1d7e8efb4da479", "seen_at": "2027-01-08T11:34:51.646152167Z"}}'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', '2027-01-08 11:35:06.222044+00', '{"marks": [], "nodes": {"127.0.0.1:11011": {"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.139689407Z", "run_id": "26d9e1e45d52305f0ee375db80161bf3539e962a", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.307088823Z"}, "127.0.0.1:11012": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1436584, "client_bytes": 5424, "uncounted_bytes": 0}, "run_id": "d957bef226ebda3e5b07987baba4d0061034431d", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408106205, "commands": 8402, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12730368, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:06.207249137Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"offset": 14, "replid": "bdbe9d13493cdc2b6b79af4c5997ae19cca6e3dc", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 14, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 32, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '2027-01-08 11:35:40.117227+00', '{"marks": [{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "forced": false, "offset": 1595, "replid": "324f203929f80b37227b9a0b258c1e90255a0942", "run_id": "194e139091e0352fc82448145723df0d9f72609f", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "324f203929f80b37227b9a0b258c1e90255a0942", "successor_run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb"}}, {"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-08T11:35:40.254855367Z"}}, {"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}, {"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}, {"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}], "nodes": {"127.0.0.1:11022": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1734008, "client_bytes": 211632, "uncounted_bytes": 0}, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408140070, "commands": 2286, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13008896, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.071437083Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1595, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 1, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 10, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11023": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1882064, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "1", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799408140079, "commands": 2316, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.084427681Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1595, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 0, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 1595, "uptime_seconds": 10}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 7, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11024": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "d110df81b4cd60d21eb79b5538e297eebfbd25a6", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc", "watches": {"queue": {"epoch": 0, "flags": ["master"], "quorum": 2, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "primary": "127.0.0.1:11022", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 8455, "offset": 0, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "address": "127.0.0.1:11023", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140070, "commands": 500, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.080416146Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11025": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "1e0f353f3e74cb1e1f52691a9e3eb284243f4497", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "cd5478dbdf90d19078c4413801e612bfc8bffa48", "watches": {"queue": {"epoch": 0, "flags": ["master"], "quorum": 2, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "primary": "127.0.0.1:11022", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 8495, "offset": 0, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "address": "127.0.0.1:11023", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140071, "commands": 488, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.081334817Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11026": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c838f3399924b0f284baadf81bbbf4466caee86a", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92", "watches": {"queue": {"epoch": 0, "flags": ["failover_in_progress", "force_failover", "master"], "quorum": 2, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "primary": "127.0.0.1:11022", "failover": "wait_promotion", "replicas": [{"flags": ["promoted", "slave"], "age_ms": 265, "offset": 1595, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "address": "127.0.0.1:11023", "link_up": true, "priority": 1}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140071, "commands": 494, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.082017857Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}}}'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '2027-01-08 11:35:39.040614+00', '{"marks": [{"node": "127.0.0.1:11014", "what": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "mark": "identity"}}, {"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "until": "2027-01-08T11:35:42.824289751Z", "elected": false}}], "nodes": {"127.0.0.1:11014": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2417328, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "facfe6ad144c9136aede65fe7455483702562031", "cluster": {"open": [], "my_id": "d4275af804a8eaffc02607f708aa0355388d5987", "peers": {"d4275af804a8eaffc02607f708aa0355388d5987": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"d4275af804a8eaffc02607f708aa0355388d5987": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799408139004, "commands": 29946, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13869056, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.013324786Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408138, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93"}, "offset": 94, "replid": "24a30fac98cec37c7f838d99038b545899145718", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11015": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2368528, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "d71d11f54e9c8bb380b23c250d2c246dfeb9b916", "cluster": {"open": [], "my_id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408139004, "commands": 28290, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13488128, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.017061307Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e56445d18724a69bcb61b0d9a26161de70c43585", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11016": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2362680, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "5124ae39166eebe2c11fdee9e7d37e8aef565fdc", "cluster": {"open": [], "my_id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408139006, "commands": 28310, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.010500304Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "aecdfebf7d83e33d7bdb7eb45399d40f12758798", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11017": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2284144, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "e9f5e8e7ca453cd214da3c79d6bbf160a3eef43b", "cluster": {"open": [], "my_id": "93354d1714efb5ca7d3f73f72784d1513201ad16", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408139012, "commands": 3365, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13524992, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.019011801Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "76fe11e542ac52271501fd9cff4f3d626c5718fd"}, "offset": 42, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 31}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11018": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2319640, "client_bytes": 51712, "uncounted_bytes": 0}, "run_id": "e9c446d080d3c0f86cf71cfe1ebeabd9ab3f5999", "cluster": {"open": [], "my_id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408139012, "commands": 37256, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.025055614Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084405abc47337cf7280a0ede3e4498b5b2103bb", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 3}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 33, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', '2027-01-08 11:35:39.254966+00', '{"marks": [], "nodes": {"127.0.0.1:11019": {"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1520992, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799408139230, "commands": 2642, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12759040, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.231210161Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}, {"offset": 14, "uptime_seconds": 11}, {"offset": 75, "uptime_seconds": 17}, {"offset": 89, "uptime_seconds": 22}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11020": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1497952, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408139238, "commands": 2615, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12763136, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.238964830Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 7, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11021": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1335864, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "2431176ad785dd98e087a8b41087d17d0f507e1b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408139240, "commands": 103, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12476416, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.241153600Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d0f4ba63824414bfaf8c70c1ce411546e53affd5", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 27}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}}, "last_primary": {"keys": {"127.0.0.1:11019": 1, "127.0.0.1:11020": 1, "127.0.0.1:11021": 0}, "node": "127.0.0.1:11019", "epoch": 0, "offset": 89, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "seen_at": "2027-01-08T11:35:39.231210161Z"}}');


--
-- Data for Name: plan_proposers; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_proposers VALUES
	('01a2f513-f41a-70b7-9042-348849fab9e6', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-317e-703e-9830-4ea77f71f728', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-408c-7119-af6b-5bb7a373d8d5', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-8116-72ae-a468-23b5a0bf8e5c', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-817b-7382-9566-d50e39196420', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-d308-7071-839a-51dd037ece54', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-1729-7364-847e-58143edbc76a', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-1841-76d3-8abd-42649eb9468b', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-1909-72cc-9c69-d1765db83702', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-198b-71aa-a1d7-137275e48009', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-1a68-70b7-b676-137cc759fb0b', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-3606-74b8-83ab-2f404a7a57ce', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', '01a2f513-f28e-759f-a7c8-f091188b139f'),
	('01a2f515-43b8-7012-a4a6-32a8fa79de05', '01a2f513-f28e-759f-a7c8-f091188b139f');


--
-- Data for Name: plan_shapes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_shapes VALUES
	('01a2f514-305d-7479-95e9-84225caeaf3a', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}'),
	('01a2f514-317e-703e-9830-4ea77f71f728', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "noeviction"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}'),
	('01a2f514-8116-72ae-a468-23b5a0bf8e5c', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11011"}, {"zone": "b", "address": "127.0.0.1:11012"}, {"zone": "c", "address": "127.0.0.1:11013"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 2, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "a5041caf-a98c-53ca-81ac-128b8a10653e", "index": 0, "members": ["127.0.0.1:11011", "127.0.0.1:11012", "127.0.0.1:11013"]}}'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "shards": 3, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}'),
	('01a2f514-d308-7071-839a-51dd037ece54', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "shards": 3, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460,9557"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,9558-10921,15018"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017,15019-16383"]]}'),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095,8738-9556,14199-15017,15565-16383"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-8737"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14198"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-15564"]]}'),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "gone"}'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2f515-1729-7364-847e-58143edbc76a', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "c", "address": "127.0.0.1:11021"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11021"]}}'),
	('01a2f515-198b-71aa-a1d7-137275e48009', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "quorum": null, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}], "credentials": {"admin": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}, {"zone": "c", "address": "127.0.0.1:11021"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 2, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020", "127.0.0.1:11021"]}}'),
	('01a2f515-1841-76d3-8abd-42649eb9468b', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 0, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019"]}}'),
	('01a2f515-1a68-70b7-b676-137cc759fb0b', '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}'),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "quorum": null, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}, {"zone": "a", "address": "127.0.0.1:11027"}], "credentials": {"admin": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]}'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "quorum": null, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-samples": "7"}, "placement": {"spread": ["zone", "host"], "strict": false}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}'),
	('01a2f515-43b8-7012-a4a6-32a8fa79de05', '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,14300-14399"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14299,14400-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}');


--
-- Data for Name: plan_waits; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_waits VALUES
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', '{"for": "convergence", "why": "127.0.0.1:11014 says that the cluster state is not ok, and 2 more nodes lack something", "nodes": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"], "until": "2027-01-08T11:36:06.864345718Z"}'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', '{"for": "convergence", "why": "the cluster is down as 127.0.0.1:11018 sees it: keys are refused", "nodes": ["127.0.0.1:11018"], "until": "2027-01-08T11:36:09.891156275Z"}'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', '{"for": "convergence", "why": "127.0.0.1:11024 does not reach the Sentinel 127.0.0.1:11025, and 2 more Sentinels lack something", "nodes": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"], "until": "2027-01-08T11:36:31.512146159Z"}'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', '{"for": "retry", "why": "a command is sent again after a pause", "nodes": [], "until": null}');


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES
	('01a2f513-f41a-70b7-9042-348849fab9e6', '01a2f513-f3fe-7458-ae02-a9b02cccbb97', 'retired', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"1e85b34e-504e-5e66-98ab-27b372c6b08b": "127.0.0.1:11004"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, '5dc3302e1ca7d8eefbc48e186bc42805774b237699deac97c2c3cfa629c3f078', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:15.322882+00', '2027-01-08 11:34:15.46905+00', '2027-01-08 11:34:15.674041+00', '{"127.0.0.1:11004": "57468944583ba714", "127.0.0.1:11005": "95dad050fbe0eefd"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.17620933333333333, "at_least": 0.04405233333333333, "expected": 0.08810466666666666, "uncorrected": 0.08810466666666666}}'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"0518f56e-ea46-5df5-ba85-6fd799dbea8f": "127.0.0.1:11006"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, 'd96b297c6364879294ff2dd9d73974981138f66eaf29a0b66fe72f9698c17aa1', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:30.315786+00', '2027-01-08 11:34:30.415207+00', '2027-01-08 11:34:30.613648+00', '{"127.0.0.1:11006": "03bf556faee6d72a", "127.0.0.1:11007": "cf685852dc513c1c"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.21220560000000002, "at_least": 0.053051400000000005, "expected": 0.10610280000000001, "uncorrected": 0.10610280000000001}}'),
	('01a2f514-408c-7119-af6b-5bb7a373d8d5', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"a5041caf-a98c-53ca-81ac-128b8a10653e": "127.0.0.1:11011"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, 'c1e54a8c58be4712741c8d8feea14585ee4363cf7d1b21cc396f88912a3d7d0e', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:34.893033+00', '2027-01-08 11:34:34.984992+00', '2027-01-08 11:34:35.11053+00', '{"127.0.0.1:11011": "cca4e09f8ff64e4d", "127.0.0.1:11012": "c2c71a28d9958dd9"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.32623407842187707, "at_least": 0.08155851960546927, "expected": 0.16311703921093854, "uncorrected": 0.07010733333333334}}'),
	('01a2f514-817b-7382-9566-d50e39196420', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', '{"how": "hand_over", "kind": "drill"}', '{"apart": [], "drill": {"kind": "hand_over", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "primary": "127.0.0.1:11008", "foretold": {"at_most": 20, "at_least": 5}}, "seats": {"2f01e1c8-a28f-5d69-9b02-d2c8d844d32c": {"to": "127.0.0.1:11009", "from": "127.0.0.1:11008", "slots": "", "method": "graceful", "from_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "expected_ms": 10}}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true}', 'succeeded', NULL, NULL, 1, 1, '4d1a99bdda4066518827c29032b5ff50e19673d791adad4aca153644c785fde0', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11008", "why": "writes wait until 127.0.0.1:11009 has what 127.0.0.1:11008 has", "kind": "write_pause", "step": "hand_over:127.0.0.1:11009", "expected_ms": 10}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:51.51804+00', '2027-01-08 11:34:51.558068+00', '2027-01-08 11:34:51.794701+00', '{"127.0.0.1:11008": "03c9423092d07876", "127.0.0.1:11009": "a202f8bf7e2f4081", "127.0.0.1:11010": "31bfb37dd083a557"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"57039246-9639-509d-90f2-da03a543c08f": "127.0.0.1:11015", "a0de15c4-c55c-5832-895d-1519d88c140f": "127.0.0.1:11016", "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13": "127.0.0.1:11014"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, '32742e5475c60ccef3d05d7581fda89fd113cd42d3627e167c70d1393abe1e4e', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 3 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}, {"code": "no_replica", "message": "the loss of any node is the loss of its data: ask for replicas_per_shard 1 or more, or add replicas later (add_replica)"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:06.543456+00', '2027-01-08 11:35:06.654668+00', '2027-01-08 11:35:08.526115+00', '{"127.0.0.1:11014": "8abb4333f826100a", "127.0.0.1:11015": "c87198d3eeec83f7", "127.0.0.1:11016": "aa318bafbd9841bf"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 16384, "seconds": null, "duration": {"at_most": 4.715999999999998, "at_least": 1.1789999999999996, "expected": 2.357999999999999, "uncorrected": 2.357999999999999}}'),
	('01a2f515-1909-72cc-9c69-d1765db83702', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"how": "wait_for_operator", "kind": "rolling_restart"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "restarts": {"how": "wait_for_operator", "nodes": {"127.0.0.1:11019": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "127.0.0.1:11020": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff"}}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 2, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11019", "why": "writes wait until 127.0.0.1:11020 has what 127.0.0.1:11019 has", "kind": "write_pause", "step": "hand_over:127.0.0.1:11020", "expected_ms": 10}]', '[{"code": "no_replica_meanwhile", "message": "while a node of shard 0 is started again, the shard has one node: nobody takes over if that fails"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:30.313993+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 8.215999999999998, "at_least": 2.0539999999999994, "expected": 4.107999999999999, "uncorrected": 4.107999999999999}}'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'failed', NULL, NULL, 1, 2, '71f8a3d41f395f54983e9e14b0fbc8964515d4a9153286366aca97cdd273f068', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-08 11:34:30.750603+00', '2027-01-08 11:34:30.811475+00', '2027-01-08 11:34:30.938419+00', '{"127.0.0.1:11006": "03bf556faee6d72a", "127.0.0.1:11007": "9e06c1cb33a11158"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f514-317e-703e-9830-4ea77f71f728', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', '{"kind": "accept_drift"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 2, 3, '71f8a3d41f395f54983e9e14b0fbc8964515d4a9153286366aca97cdd273f068', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:31.039649+00', NULL, NULL, '{"127.0.0.1:11006": "03bf556faee6d72a", "127.0.0.1:11007": "9e06c1cb33a11158"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}'),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', '01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', '{"kind": "repair"}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": true, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory-policy"]}', 'proposed', NULL, NULL, 2, 2, '6b6ec851afcdced91053112e9673ce5e60d0ab328c122689aee1b650edef7bec', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:34.06316+00', NULL, NULL, '{"127.0.0.1:11006": "a151811922ecb7e9", "127.0.0.1:11007": "dc30056a92d47531"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"2f01e1c8-a28f-5d69-9b02-d2c8d844d32c": "127.0.0.1:11008"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, 'b87b14628991b9fb87a6d9e95005c520e6ba529c6c38ec314b55cb4ca96e7029', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 3 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:34.514343+00', '2027-01-08 11:34:34.611568+00', '2027-01-08 11:34:34.813213+00', '{"127.0.0.1:11008": "03c9423092d07876", "127.0.0.1:11009": "b96a4742c6f4ba02", "127.0.0.1:11010": "51912414c7e8da70"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.29247620448089606, "at_least": 0.07311905112022402, "expected": 0.14623810224044803, "uncorrected": 0.0701036}}'),
	('01a2f514-8116-72ae-a468-23b5a0bf8e5c', '01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', '{"kind": "add_replica", "node": {"zone": "c", "address": "127.0.0.1:11013"}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "joining": ["127.0.0.1:11013"], "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 1, 2, 'd3a9be031286793e720cc08118d46943998cb1db1d904e275448fe64e88c3bf5', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:34:51.415041+00', NULL, NULL, '{"127.0.0.1:11011": "cca4e09f8ff64e4d", "127.0.0.1:11012": "a8790816c94f93e7", "127.0.0.1:11013": "607c83ab4b05f505"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.1544184, "at_least": 0.0386046, "expected": 0.0772092, "uncorrected": 0.0772092}}'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "add_replica", "node": {"zone": "a", "address": "127.0.0.1:11017"}, "shard": "0"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "joining": ["127.0.0.1:11017"], "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'succeeded', NULL, NULL, 1, 2, '2ca22ee16c60fbd88da6ef9faedf964cb5c0bef5258f02218c2eb8c6a7a2335e', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_in_one_zone", "message": "all members of shard 0 are in one zone: the shard is lost with it"}, {"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:08.955163+00', '2027-01-08 11:35:09.055872+00', '2027-01-08 11:35:09.399465+00', '{"127.0.0.1:11014": "7cd9d61bdbabcf71", "127.0.0.1:11015": "604f736080d7a7ad", "127.0.0.1:11016": "41bb1f3e972bc3f2", "127.0.0.1:11017": "569980fee5844ad8"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 1.2160600000000001, "at_least": 0.30401500000000004, "expected": 0.6080300000000001, "uncorrected": 0.6080300000000001}}'),
	('01a2f514-8c2b-7320-a463-5d9e76443a18', '01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', '{"to": "127.0.0.1:11008", "kind": "failover", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "method": "force"}', '{"apart": [], "seats": {"2f01e1c8-a28f-5d69-9b02-d2c8d844d32c": {"to": "127.0.0.1:11008", "from": "127.0.0.1:11009", "slots": "", "method": "force", "from_id": "", "to_run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "expected_ms": null}}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true, "only_while_gone": true}', 'succeeded', NULL, NULL, 1, 1, 'd902900b3506930b568020f4ad1f1766779aec0e35dc043e37f3a9a092414eba', '{"ids": ["lost_writes:127.0.0.1:11009"], "ceiling": "outage"}', '[{"id": "lost_writes:127.0.0.1:11009", "why": "writes that 127.0.0.1:11009 took and 127.0.0.1:11008 does not have are lost; so are those that it takes until it is demoted, if it only hangs or is cut off", "kind": "data_loss", "step": "hand_over:127.0.0.1:11008", "expected_ms": null}]', '[{"code": "empty_copy", "message": "127.0.0.1:11008 holds 0 keys, at replication offset 3346: clients will find that, and nothing newer"}, {"code": "not_fenced", "message": "127.0.0.1:11009 does not answer and cannot be told: should it live and be reached by clients, two nodes take writes until Reeve reaches it"}]', NULL, 'reeve', '127.0.0.1:11009 is gone, and 127.0.0.1:11008 is the fittest of its replicas', NULL, '2027-01-08 11:34:54.25145+00', '2027-01-08 11:34:54.344887+00', '2027-01-08 11:34:54.53813+00', '{"127.0.0.1:11008": "018ef9b10b3f0dcc", "127.0.0.1:11009": "silent", "127.0.0.1:11010": "c13f6c18733c2bfd"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "add_shard", "nodes": [{"zone": "b", "address": "127.0.0.1:11018"}], "rebalance": true}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "joining": ["127.0.0.1:11018"], "leavers": {}, "unwatch": [], "founders": {"e8f9f8d3-c236-586d-a597-531a1373582a": "127.0.0.1:11018"}, "primaries": {}, "seats_only": false}', 'succeeded', NULL, NULL, 2, 3, 'f637e7347f4d93600ded9d16d149da4f6660ec18f34d46635975ca9a8cc1cd69', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "no_replica", "message": "shard 3 has no replica then"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:09.618964+00', '2027-01-08 11:35:09.732643+00', '2027-01-08 11:35:12.081667+00', '{"127.0.0.1:11014": "7cd9d61bdbabcf71", "127.0.0.1:11015": "604f736080d7a7ad", "127.0.0.1:11016": "41bb1f3e972bc3f2", "127.0.0.1:11017": "660e1edcade6e5b1", "127.0.0.1:11018": "a5e1c61288c97a28"}', NULL, NULL, '{"keys": 9, "bytes": 792, "slots": 4096, "seconds": 0.40969396000000385, "duration": {"at_most": 3.9633879200000077, "at_least": 0.9908469800000019, "expected": 1.9816939600000039, "uncorrected": 1.9816939600000039}}'),
	('01a2f515-1729-7364-847e-58143edbc76a', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "revert", "version": 1}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "reverts_config": true}', 'proposed', NULL, NULL, 2, 3, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "settings_left", "message": "the nodes keep what they have of maxmemory: apply_settings gives them other values"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:29.839234+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}'),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{"kind": "remove_sentinel", "node": "127.0.0.1:11026"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": ["127.0.0.1:11026"], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 1, 2, '77ef6633f5e7109baa16e5c3bf01a8102c9ec45dad68c7ebf83a28d7fdb947fe', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "few_sentinels", "message": "with 2 Sentinels none may fail: a failover takes 2 of them; have 3 or more"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:35.096621+00', NULL, NULL, '{"127.0.0.1:11022": "1bc6f669f96bb2cc", "127.0.0.1:11023": "312be0a6d0265833", "127.0.0.1:11024": "f7fe35f44d756920", "127.0.0.1:11025": "b5f6b8001374229d", "127.0.0.1:11026": "f670c7744862b538"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 24.144, "at_least": 6.036, "expected": 12.072, "uncorrected": 12.072}}'),
	('01a2f514-d308-7071-839a-51dd037ece54', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "remove_shard", "shard": "3"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {"127.0.0.1:11018": {"bares": null, "shard": "e8f9f8d3-c236-586d-a597-531a1373582a", "identity": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "removed_shard": 3}}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 3, 4, 'da686cdfb7aa1fa1cb5b8ba2b72f9267f8e8abf302086254f5bbe4a7e2e5037d', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "target_without_replica", "message": "no replica of shard 1 has its data: keys that move there are on one node alone"}, {"code": "target_without_replica", "message": "no replica of shard 2 has its data: keys that move there are on one node alone"}, {"code": "outdated_slot_map", "message": "127.0.0.1:11018 answers CLUSTERDOWN once it has left, so stop it after this plan. A client that was idle meanwhile keeps failing there unless it refreshes its slot map periodically or on errors: restart such clients"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:12.393245+00', NULL, NULL, '{"127.0.0.1:11014": "1fbfdd521451b8d0", "127.0.0.1:11015": "4c56865dea97faeb", "127.0.0.1:11016": "ef13fc20da53aad7", "127.0.0.1:11017": "660e1edcade6e5b1", "127.0.0.1:11018": "3c6f5d2411e96d9f"}', NULL, NULL, '{"keys": 9, "bytes": 792, "slots": 4096, "seconds": 0.40969396000000385, "duration": {"at_most": 1.752044, "at_least": 0.438011, "expected": 0.876022, "uncorrected": 0.5536939600000038}}'),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"by": "slots", "kind": "rebalance", "weights": {"0": 2.0}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 3, 4, 'da686cdfb7aa1fa1cb5b8ba2b72f9267f8e8abf302086254f5bbe4a7e2e5037d', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:12.587068+00', NULL, NULL, '{"127.0.0.1:11014": "1fbfdd521451b8d0", "127.0.0.1:11015": "4c56865dea97faeb", "127.0.0.1:11016": "ef13fc20da53aad7", "127.0.0.1:11017": "660e1edcade6e5b1", "127.0.0.1:11018": "3c6f5d2411e96d9f"}', NULL, NULL, '{"keys": 7, "bytes": 616, "slots": 2457, "seconds": 0.24577308000000397, "duration": {"at_most": 1.022271681465654, "at_least": 0.2555679203664135, "expected": 0.511135840732827, "uncorrected": 0.317773080000004}}'),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"098c6757-6ff2-5542-acb3-b3fb71be0772": "127.0.0.1:11019"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, '499723767a18e2d1bd12817207901fb5c8d0adf80ec9b8e29fc5a0121f0be009', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:12.831605+00', '2027-01-08 11:35:12.934657+00', '2027-01-08 11:35:13.121104+00', '{"127.0.0.1:11019": "49d8eaf9dd9e22df", "127.0.0.1:11020": "a334458840da2269"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.3984490378086158, "at_least": 0.09961225945215395, "expected": 0.1992245189043079, "uncorrected": 0.10652173333333334}}'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "replace_spec", "spec": {"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'succeeded', NULL, NULL, 1, 2, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:29.48004+00', '2027-01-08 11:35:29.550019+00', '2027-01-08 11:35:29.686036+00', '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f515-198b-71aa-a1d7-137275e48009', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "drain", "zone": "b"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true, "unchanged_limits": ["maxmemory"]}', 'succeeded', NULL, NULL, 2, 3, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "no_replica_outside", "message": "while the drained nodes are away, 127.0.0.1:11019 is the only working member of shard 0: nobody takes over from it"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:30.446577+00', '2027-01-08 11:35:30.509777+00', '2027-01-08 11:35:30.542778+00', '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}'),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{"kind": "add_sentinel", "node": {"zone": "a", "address": "127.0.0.1:11027"}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'proposed', NULL, NULL, 1, 2, 'dec6780023fbf7c196d0e6fbcef875a3e7585472f757d4be53178d16b20faa84', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "even_sentinels", "message": "4 Sentinels survive no more failures than 3 would: a failover takes 3 of them"}, {"code": "zone_holds_half_of_sentinels", "message": "zone a holds 2 of the 4 Sentinels: without it the others cannot agree to a failover"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:34.956187+00', NULL, NULL, '{"127.0.0.1:11022": "1bc6f669f96bb2cc", "127.0.0.1:11023": "312be0a6d0265833", "127.0.0.1:11024": "f7fe35f44d756920", "127.0.0.1:11025": "b5f6b8001374229d", "127.0.0.1:11026": "f670c7744862b538", "127.0.0.1:11027": "9c7d3ed34838c061"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 16.108000000000004, "at_least": 4.027000000000001, "expected": 8.054000000000002, "uncorrected": 8.054000000000002}}'),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "replace_node", "node": "127.0.0.1:11020", "with": {"zone": "c", "address": "127.0.0.1:11021"}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "joining": ["127.0.0.1:11021"], "leavers": {"127.0.0.1:11020": {"bares": null, "shard": "098c6757-6ff2-5542-acb3-b3fb71be0772", "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff"}}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '170cc2ce6ce9057708947afb0d228aac76a768afad12c335905ce27db3686c8b', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}, {"code": "clients_of_leaver", "message": "127.0.0.1:11020 ends as a blank server that takes the writes of whoever still has its address, and keeps them to itself: have clients ask GET …/endpoints, or take it out of their lists first"}, {"code": "leaver_may_be_copied", "message": "127.0.0.1:11020 goes on running as an empty primary, so stop it after this plan. A member whose guard.conf or `--replicaof` still names it would copy it at its next restart and lose all keys, and so would that member''s replicas. Before you reuse 127.0.0.1:11020, replace its own files too"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:29.99352+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d", "127.0.0.1:11021": "cdb3669ec1bf2cc1"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.3398941333333333, "at_least": 0.08497353333333332, "expected": 0.16994706666666665, "uncorrected": 0.16994706666666665}}'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{"kind": "failover", "method": "graceful"}', '{"apart": [], "seats": {"c8ada8f9-ccd1-5d51-9503-23471b8e1675": {"to": "127.0.0.1:11023", "from": "127.0.0.1:11022", "slots": "", "method": "graceful", "from_id": "194e139091e0352fc82448145723df0d9f72609f", "expected_ms": 10}}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true}', 'running', NULL, NULL, 2, 2, '77ef6633f5e7109baa16e5c3bf01a8102c9ec45dad68c7ebf83a28d7fdb947fe', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11022", "why": "writes are refused from when 127.0.0.1:11022 lets go until Sentinels name 127.0.0.1:11023 to clients", "kind": "write_pause", "step": "switch_over:127.0.0.1:11023", "expected_ms": 1000}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:39.604423+00', '2027-01-08 11:35:39.699433+00', NULL, '{"127.0.0.1:11022": "1bc6f669f96bb2cc", "127.0.0.1:11023": "312be0a6d0265833", "127.0.0.1:11024": "f7fe35f44d756920", "127.0.0.1:11025": "b5f6b8001374229d", "127.0.0.1:11026": "f670c7744862b538"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 4.2159999999999975, "at_least": 1.0539999999999994, "expected": 2.1079999999999988, "uncorrected": 2.1079999999999988}}'),
	('01a2f515-1841-76d3-8abd-42649eb9468b', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "remove_replica", "node": "127.0.0.1:11020"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {"127.0.0.1:11020": {"bares": 0, "shard": "098c6757-6ff2-5542-acb3-b3fb71be0772", "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff"}}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[{"id": "redundancy:shard-0", "why": "127.0.0.1:11020 is the last replica of shard 0: when its primary fails, nobody takes over", "kind": "redundancy_loss", "step": "leave:127.0.0.1:11020", "expected_ms": null}]', '[{"code": "no_replica", "message": "shard 0 has no replica then"}, {"code": "clients_of_leaver", "message": "127.0.0.1:11020 ends as a blank server that takes the writes of whoever still has its address, and keeps them to itself: have clients ask GET …/endpoints, or take it out of their lists first"}, {"code": "leaver_may_be_copied", "message": "127.0.0.1:11020 goes on running as an empty primary, so stop it after this plan. A member whose guard.conf or `--replicaof` still names it would copy it at its next restart and lose all keys, and so would that member''s replicas. Before you reuse 127.0.0.1:11020, replace its own files too"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:30.113885+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f515-1a68-70b7-b676-137cc759fb0b', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "undrain", "zone": "b"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 3, 4, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:30.664719+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.036, "at_least": 0.009, "expected": 0.018, "uncorrected": 0.018}}'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "remove_replica", "node": "127.0.0.1:11014"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {"127.0.0.1:11014": {"bares": 0, "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "identity": "5956dff483c0e2cd203a10012fdea2d1219459d5"}}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'succeeded', NULL, NULL, 3, 4, '9eea74cfc6d6a28d139154572ee86f625e7b3f0746ed7b63217df208fd6a282a', '{"ids": [], "ceiling": "outage"}', '[{"id": "redundancy:shard-0", "why": "127.0.0.1:11014 is the last replica of shard 0: when its primary fails, nobody takes over", "kind": "redundancy_loss", "step": "leave:127.0.0.1:11014", "expected_ms": null}]', '[{"code": "no_replica", "message": "shard 0 has no replica then"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:38.802143+00', '2027-01-08 11:35:38.862538+00', '2027-01-08 11:35:39.061122+00', '{"127.0.0.1:11014": "1f81d7ab7ac1e7bc", "127.0.0.1:11015": "4c56865dea97faeb", "127.0.0.1:11016": "ef13fc20da53aad7", "127.0.0.1:11017": "3dde5ee59efa6f1a", "127.0.0.1:11018": "3c6f5d2411e96d9f"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "dissolve"}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {"127.0.0.1:11019": {"keys": 1, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "serves": true, "identity": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "functions": false, "expired_keys": 0}, "127.0.0.1:11020": {"keys": 1, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "serves": false, "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "functions": false, "expired_keys": 0}}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory"]}', 'proposed', NULL, NULL, 2, 3, '4383b241f725fc2898154e334a747b1ec0b5cc2542bc0011475687b4864f8010', '{"ids": [], "ceiling": "outage"}', '[{"id": "flush:127.0.0.1:11020", "why": "127.0.0.1:11020 loses its 1 key", "kind": "data_loss", "step": "reset_node:127.0.0.1:11020", "expected_ms": null}, {"id": "flush:127.0.0.1:11019", "why": "127.0.0.1:11019 loses its 1 key", "kind": "data_loss", "step": "reset_node:127.0.0.1:11019", "expected_ms": null}]', '[{"code": "outdated_guard", "message": "replace the files of these nodes before you reuse them. One whose guard.conf or `--replicaof` still names another would copy that at its next restart, and lose all keys that it has by then"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:30.211398+00', NULL, NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.144, "at_least": 0.036, "expected": 0.072, "uncorrected": 0.072}}'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{"kind": "create", "reset_nodes": false}', '{"apart": [], "seats": {}, "users": "align", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": true, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {"c8ada8f9-ccd1-5d51-9503-23471b8e1675": "127.0.0.1:11022"}, "seats_only": false}', 'succeeded', NULL, NULL, 0, 1, '5249ed39c8ffc0df270229fba4d56de6a8a7e499128ac1578f18e4de48753a8e', '{"ids": [], "ceiling": "none"}', '[]', '[{"code": "single_host", "message": "all 2 nodes are on host 127.0.0.1, whose loss takes them all; add nodes on other hosts, or leave host out of placement.spread"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:31.099101+00', '2027-01-08 11:35:31.22307+00', '2027-01-08 11:35:33.808019+00', '{"127.0.0.1:11022": "1bc6f669f96bb2cc", "127.0.0.1:11023": "e77f1a3c82fc2331", "127.0.0.1:11024": "c32ebf103c4be10f", "127.0.0.1:11025": "0be946b465d81c3b", "127.0.0.1:11026": "0276dc5f8d8cbbfa"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 4.284209333333332, "at_least": 1.071052333333333, "expected": 2.142104666666666, "uncorrected": 2.142104666666666}}'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', '01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{"kind": "apply_settings", "settings": {"maxmemory-samples": "7"}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "former_settings": {"127.0.0.1:11022": {"maxmemory-samples": "5"}, "127.0.0.1:11023": {"maxmemory-samples": "5"}}}', 'succeeded', NULL, NULL, 1, 2, '77ef6633f5e7109baa16e5c3bf01a8102c9ec45dad68c7ebf83a28d7fdb947fe', '{"ids": [], "ceiling": "none"}', '[]', '[]', NULL, 'admin', 'rollout 01a2f515-2c4c-73b6-9418-7159965be122', NULL, '2027-01-08 11:35:36.417948+00', '2027-01-08 11:35:36.525357+00', '2027-01-08 11:35:36.676041+00', '{"127.0.0.1:11022": "1bc6f669f96bb2cc", "127.0.0.1:11023": "312be0a6d0265833", "127.0.0.1:11024": "f7fe35f44d756920", "127.0.0.1:11025": "b5f6b8001374229d", "127.0.0.1:11026": "f670c7744862b538"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.10799999999999998, "at_least": 0.026999999999999996, "expected": 0.05399999999999999, "uncorrected": 0.05399999999999999}}'),
	('01a2f515-3606-74b8-83ab-2f404a7a57ce', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "failover", "shard": "0", "method": "graceful"}', '{"apart": [], "seats": {"c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13": {"to": "127.0.0.1:11017", "from": "127.0.0.1:11014", "slots": "0-4095", "method": "graceful", "from_id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "expected_ms": 50}}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": true}', 'succeeded', NULL, NULL, 3, 3, 'da686cdfb7aa1fa1cb5b8ba2b72f9267f8e8abf302086254f5bbe4a7e2e5037d', '{"ids": [], "ceiling": "outage"}', '[{"id": "write_pause:127.0.0.1:11014", "why": "writes to shard 0 wait until 127.0.0.1:11017 has what 127.0.0.1:11014 has", "kind": "write_pause", "step": "fail_over:127.0.0.1:11017", "expected_ms": 50}]', '[]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:37.734873+00', '2027-01-08 11:35:37.802646+00', '2027-01-08 11:35:38.652744+00', '{"127.0.0.1:11014": "1fbfdd521451b8d0", "127.0.0.1:11015": "4c56865dea97faeb", "127.0.0.1:11016": "ef13fc20da53aad7", "127.0.0.1:11017": "660e1edcade6e5b1", "127.0.0.1:11018": "3c6f5d2411e96d9f"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.7320000000000001, "at_least": 0.18300000000000002, "expected": 0.36600000000000005, "uncorrected": 0.36600000000000005}}'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', '01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{"kind": "add_replica", "node": {"zone": "c", "address": "127.0.0.1:11021"}}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "joining": ["127.0.0.1:11021"], "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false, "unchanged_limits": ["maxmemory"]}', 'paused', NULL, 'operator', 3, 4, '170cc2ce6ce9057708947afb0d228aac76a768afad12c335905ce27db3686c8b', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "shard_on_one_host", "message": "all members of shard 0 are on one host: the shard is lost with it"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:39.179258+00', '2027-01-08 11:35:39.263096+00', NULL, '{"127.0.0.1:11019": "2f0b56411f9e370d", "127.0.0.1:11020": "8add809a6812ee6d", "127.0.0.1:11021": "cdb3669ec1bf2cc1"}', NULL, NULL, '{"keys": null, "bytes": null, "slots": 0, "seconds": null, "duration": {"at_most": 0.26601733333333333, "at_least": 0.06650433333333333, "expected": 0.13300866666666666, "uncorrected": 0.13300866666666666}}'),
	('01a2f515-43b8-7012-a4a6-32a8fa79de05', '01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{"kind": "reshard", "moves": [{"to": "1", "from": "2", "slots": "14300-14399"}]}', '{"apart": [], "seats": {}, "users": "add", "moving": {"big": [], "closes_foreign": false, "max_latency_ms": 5}, "resets": {}, "forming": false, "leavers": {}, "unwatch": [], "founders": {}, "primaries": {}, "seats_only": false}', 'running', NULL, NULL, 4, 5, '84b6b0112ffbd007872d7bca8dec1337c74ed67bc34b5ff81d4616e17b6ae96d', '{"ids": [], "ceiling": "outage"}', '[]', '[{"code": "target_without_replica", "message": "no replica of shard 1 has its data: keys that move there are on one node alone"}]', NULL, 'admin', NULL, NULL, '2027-01-08 11:35:41.240745+00', '2027-01-08 11:35:41.344426+00', NULL, '{"127.0.0.1:11014": "f89d0f7c994c8b3a", "127.0.0.1:11015": "4c56865dea97faeb", "127.0.0.1:11016": "ef13fc20da53aad7", "127.0.0.1:11017": "3dde5ee59efa6f1a", "127.0.0.1:11018": "3c6f5d2411e96d9f"}', NULL, NULL, '{"keys": 1, "bytes": 88, "slots": 100, "seconds": 0.010010439999999994, "duration": {"at_most": 0.10777237169754675, "at_least": 0.026943092924386687, "expected": 0.053886185848773374, "uncorrected": 0.04601043999999999}}');


--
-- Data for Name: rollouts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rollouts VALUES
	('01a2f515-2c4c-73b6-9418-7159965be122', 3, '{"id": "01a2f515-2c4c-73b6-9418-7159965be122", "why": null, "rules": {"waves": ["1", "10%", "rest"], "at_once": 5, "stop_on": {"finding": "critical", "latency_ms": null, "hook_seconds": null, "unavailable_ms": null}, "windows": [], "per_host": 1, "per_zone": null, "pause_seconds": 60}, "state": "succeeded", "intent": {"kind": "apply_settings", "settings": {"maxmemory-samples": "7"}}, "reason": null, "members": [{"why": null, "name": "carts", "plan": "01a2f515-3017-711b-9f1e-4e380cb140dd", "wave": 1, "hosts": ["127.0.0.1"], "state": "succeeded", "zones": ["a", "b", "c"], "intent": null, "is_held": false, "retries": null, "began_at": "2027-01-08T11:35:36.211958447Z", "ended_at": "2027-01-08T11:35:37.453844370Z", "topology": "01a2f515-1bfb-7204-ae30-a19379c8ade8", "way_back": {"kind": "apply_settings", "settings": {"maxmemory-samples": "5"}}, "reported_at": null, "waits_since": null}], "reverts": null, "accepted": {"ids": [], "ceiling": "none"}, "started_at": "2027-01-08T11:35:35.244696771Z", "finished_at": "2027-01-08T11:35:37.453844370Z", "proposed_by": "01a2f513-f28e-759f-a7c8-f091188b139f", "is_cancelled": false, "requested_by": "admin"}', '2027-01-08 11:35:35.248809+00', '2027-01-08 11:35:37.453844+00'),
	('01a2f515-356e-76f2-8e88-3587d0995f9b', 1, '{"id": "01a2f515-356e-76f2-8e88-3587d0995f9b", "why": null, "rules": {"waves": ["1", "10%", "rest"], "at_once": 5, "stop_on": {"finding": "critical", "latency_ms": null, "hook_seconds": null, "unavailable_ms": null}, "windows": [], "per_host": 1, "per_zone": null, "pause_seconds": 60}, "state": "proposed", "intent": {"kind": "apply_settings", "settings": {"maxmemory-samples": "9"}}, "reason": null, "members": [{"why": null, "name": "carts", "plan": null, "wave": 1, "hosts": ["127.0.0.1"], "state": "waiting", "zones": ["a", "b", "c"], "intent": null, "is_held": false, "retries": null, "began_at": null, "ended_at": null, "topology": "01a2f515-1bfb-7204-ae30-a19379c8ade8", "way_back": null, "reported_at": null, "waits_since": null}], "reverts": null, "accepted": {"ids": [], "ceiling": "none"}, "started_at": null, "finished_at": null, "proposed_by": "01a2f513-f28e-759f-a7c8-f091188b139f", "is_cancelled": false, "requested_by": "admin"}', '2027-01-08 11:35:37.583764+00', NULL);


--
-- Data for Name: rules; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rules VALUES
	('endless_full_copies', '2027-01-08 11:34:14.935173+00'),
	('unreachable_node', '2027-01-08 11:34:14.935402+00'),
	('unassigned_slots', '2027-01-08 11:34:14.93541+00'),
	('cluster_down', '2027-01-08 11:34:14.935413+00'),
	('isolated_node', '2027-01-08 11:34:14.93543+00'),
	('cut_off_replica', '2027-01-08 11:34:14.935434+00'),
	('lagging_replica', '2027-01-08 11:34:14.935437+00'),
	('min_replicas_unmet', '2027-01-08 11:34:14.93544+00'),
	('full_memory', '2027-01-08 11:34:14.935443+00'),
	('evicted_keys', '2027-01-08 11:34:14.935454+00'),
	('failed_persistence', '2027-01-08 11:34:14.935456+00'),
	('clients_near_limit', '2027-01-08 11:34:14.935459+00'),
	('slow_commands', '2027-01-08 11:34:14.935462+00'),
	('restarting_node', '2027-01-08 11:34:14.935465+00'),
	('writes_to_replica', '2027-01-08 11:34:14.935468+00'),
	('refused_logins', '2027-01-08 11:34:14.935472+00'),
	('sentinels_lack_quorum', '2027-01-08 11:34:14.935475+00'),
	('missing_login', '2027-01-08 11:34:14.935478+00'),
	('missing_replication_login', '2027-01-08 11:34:14.935481+00'),
	('config_renamed', '2027-01-08 11:34:14.935484+00'),
	('no_eligible_replica', '2027-01-08 11:34:14.935486+00'),
	('majority_in_one_zone', '2027-01-08 11:34:14.935489+00'),
	('unwise_sentinels', '2027-01-08 11:34:14.935491+00'),
	('no_replica', '2027-01-08 11:34:14.935494+00'),
	('shard_on_one_host', '2027-01-08 11:34:14.935497+00'),
	('mixed_versions', '2027-01-08 11:34:14.935506+00'),
	('no_persistence', '2027-01-08 11:34:14.935509+00'),
	('unlimited_memory', '2027-01-08 11:34:14.935511+00'),
	('writable_replica', '2027-01-08 11:34:14.935514+00'),
	('ending_certificate', '2027-01-08 11:34:14.935517+00'),
	('unconfirmed_automation', '2027-01-08 11:34:14.93552+00'),
	('ambiguous_name', '2027-01-08 11:34:14.935523+00'),
	('unfit_replica', '2027-01-08 11:34:14.935525+00'),
	('hindered_sentinels', '2027-01-08 11:34:14.935528+00'),
	('misled_sentinels', '2027-01-08 11:34:14.935531+00'),
	('paused_writes', '2027-01-08 11:34:14.935534+00'),
	('missing_hostname', '2027-01-08 11:34:14.935536+00'),
	('odd_announcement', '2027-01-08 11:34:14.935539+00'),
	('standalone_member', '2027-01-08 11:34:14.935542+00'),
	('cloned_node', '2027-01-08 11:34:14.935544+00'),
	('watched_twice', '2027-01-08 11:34:14.935547+00'),
	('misplaced_keys', '2027-01-08 11:34:14.93555+00'),
	('refused_replication_login', '2027-01-08 11:34:14.935553+00'),
	('lost_data', '2027-01-08 11:34:14.935555+00'),
	('refused_connections', '2027-01-08 11:34:14.935558+00'),
	('missing_scripts', '2027-01-08 11:34:14.935561+00'),
	('shared_data_file', '2027-01-08 11:34:14.935564+00'),
	('uneven_node_timeouts', '2027-01-08 11:34:14.935566+00'),
	('broken_bus_link', '2027-01-08 11:34:14.935569+00'),
	('drained_primary', '2027-01-08 11:34:14.935572+00'),
	('moved_name', '2027-01-08 11:34:14.935575+00');


--
-- Data for Name: sealing_key; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sealing_key VALUES
	(true, 'UUV2dyrBrAdE_tG5', '2027-01-08 11:34:14.961069+00');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.sessions VALUES
	('\x9a5bec828c6d9c43fb12ab0af583406e10f978f21901a6ce3658bc7076717f51', '01a2f513-f28e-759f-a7c8-f091188b139f', true, '2027-01-08 11:35:15.157082+00');


--
-- Data for Name: steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.steps VALUES
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'follow:127.0.0.1:11007', 2, 'follow', 'Make 127.0.0.1:11007 a replica of 127.0.0.1:11006', '{"kind": "follow", "node": "127.0.0.1:11007", "primary": "127.0.0.1:11006"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.491956+00', '2027-01-08 11:34:30.527696+00'),
	('01a2f514-817b-7382-9566-d50e39196420', 'release_writes:127.0.0.1:11008', 1, 'release_writes', 'Let writes to 127.0.0.1:11008 go on', '{"kind": "release_writes", "node": "127.0.0.1:11008", "pauses": [{"until": "2027-01-08T11:34:56.570299084Z"}]}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:51.673785+00', '2027-01-08 11:34:51.714765+00'),
	('01a2f513-f41a-70b7-9042-348849fab9e6', 'configure:127.0.0.1:11004', 0, 'configure', 'Set maxmemory to 64mb on 127.0.0.1:11004', '{"kind": "configure", "node": "127.0.0.1:11004", "login": false, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11004"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:15.519327+00', '2027-01-08 11:34:15.556798+00'),
	('01a2f513-f41a-70b7-9042-348849fab9e6', 'configure:127.0.0.1:11005', 1, 'configure', 'Set maxmemory to 64mb on 127.0.0.1:11005', '{"kind": "configure", "node": "127.0.0.1:11005", "login": false, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:15.519376+00', '2027-01-08 11:34:15.556834+00'),
	('01a2f514-408c-7119-af6b-5bb7a373d8d5', 'rewrite_config:127.0.0.1:11012', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11012 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11012"}', '["127.0.0.1:11012"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:35.059437+00', '2027-01-08 11:34:35.106938+00'),
	('01a2f513-f41a-70b7-9042-348849fab9e6', 'follow:127.0.0.1:11005', 2, 'follow', 'Make 127.0.0.1:11005 a replica of 127.0.0.1:11004', '{"kind": "follow", "node": "127.0.0.1:11005", "primary": "127.0.0.1:11004"}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:15.557881+00', '2027-01-08 11:34:15.592073+00'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'restore_settings:127.0.0.1:11006', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11006', '{"kind": "restore_settings", "node": "127.0.0.1:11006", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.528375+00', '2027-01-08 11:34:30.560252+00'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'restore_settings:127.0.0.1:11007', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11007', '{"kind": "restore_settings", "node": "127.0.0.1:11007", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.528426+00', '2027-01-08 11:34:30.560289+00'),
	('01a2f513-f41a-70b7-9042-348849fab9e6', 'rewrite_config:127.0.0.1:11004', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11004 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11004"}', '["127.0.0.1:11004"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:15.594343+00', '2027-01-08 11:34:15.659229+00'),
	('01a2f513-f41a-70b7-9042-348849fab9e6', 'rewrite_config:127.0.0.1:11005', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11005 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11005"}', '["127.0.0.1:11005"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:15.594383+00', '2027-01-08 11:34:15.659312+00'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', 'rewrite_config:127.0.0.1:11006', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11006 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11006"}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.888895+00', '2027-01-08 11:34:30.9258+00'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'rewrite_config:127.0.0.1:11007', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.560798+00', '2027-01-08 11:34:30.603873+00'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'set_temporary:127.0.0.1:11006', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11006 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11006", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11006"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.447022+00', '2027-01-08 11:34:30.491442+00'),
	('01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'set_temporary:127.0.0.1:11007', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11007 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11007", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.447077+00', '2027-01-08 11:34:30.491501+00'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', 'rewrite_config:127.0.0.1:11007', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:30.888945+00', '2027-01-08 11:34:30.925838+00'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', 'configure:127.0.0.1:11006', 0, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11006', '{"kind": "configure", "node": "127.0.0.1:11006", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11006"]', '[]', 'failed', 1, NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-08 11:34:30.84765+00', '2027-01-08 11:34:30.863942+00'),
	('01a2f514-817b-7382-9566-d50e39196420', 'hand_over:127.0.0.1:11009', 0, 'hand_over', 'Make 127.0.0.1:11009 primary in place of 127.0.0.1:11008', '{"to": "127.0.0.1:11009", "from": "127.0.0.1:11008", "kind": "hand_over", "index": 0, "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "method": "graceful", "others": ["127.0.0.1:11010"], "restarts": false, "expected_ms": 10}', '["127.0.0.1:11009", "127.0.0.1:11008", "127.0.0.1:11010"]', '["write_pause:127.0.0.1:11008"]', 'done', 1, NULL, NULL, '2027-01-08 11:34:51.596246+00', '2027-01-08 11:34:51.673237+00'),
	('01a2f514-408c-7119-af6b-5bb7a373d8d5', 'follow:127.0.0.1:11012', 0, 'follow', 'Make 127.0.0.1:11012 a replica of 127.0.0.1:11011', '{"kind": "follow", "node": "127.0.0.1:11012", "primary": "127.0.0.1:11011"}', '["127.0.0.1:11012"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:35.02344+00', '2027-01-08 11:34:35.058867+00'),
	('01a2f514-817b-7382-9566-d50e39196420', 'rewrite_config:127.0.0.1:11009', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11009 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11009"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:51.71539+00', '2027-01-08 11:34:51.763984+00'),
	('01a2f514-817b-7382-9566-d50e39196420', 'rewrite_config:127.0.0.1:11008', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11008 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11008", "drops_clients": true}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:51.715351+00', '2027-01-08 11:34:51.764041+00'),
	('01a2f514-305d-7479-95e9-84225caeaf3a', 'configure:127.0.0.1:11007', 1, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11007', '{"kind": "configure", "node": "127.0.0.1:11007", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11007"]', '[]', 'failed', 1, NULL, '{"code": "rejected", "node": "127.0.0.1:11006", "message": "ERR CONFIG SET failed (possibly related to argument ''maxmemory-policy'') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction", "recovery": "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."}', '2027-01-08 11:34:30.847701+00', '2027-01-08 11:34:30.863942+00'),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'configure:127.0.0.1:11006', 0, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11006', '{"kind": "configure", "node": "127.0.0.1:11006", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11006"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'configure:127.0.0.1:11007', 1, 'configure', 'Set maxmemory-policy to nonsense on 127.0.0.1:11007', '{"kind": "configure", "node": "127.0.0.1:11007", "login": false, "settings": {"maxmemory-policy": "nonsense"}}', '["127.0.0.1:11007"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'await_sync:127.0.0.1:11007', 2, 'await_sync', 'Wait until 127.0.0.1:11007 has the data of 127.0.0.1:11006', '{"kind": "await_sync", "node": "127.0.0.1:11007", "primary": "127.0.0.1:11006"}', '["127.0.0.1:11007"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'rewrite_config:127.0.0.1:11006', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11006 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11006"}', '["127.0.0.1:11006"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-3d4e-75a4-bfb2-6458da9a0de6', 'rewrite_config:127.0.0.1:11007', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11007 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11007"}', '["127.0.0.1:11007"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', 'follow:127.0.0.1:11009', 0, 'follow', 'Make 127.0.0.1:11009 a replica of 127.0.0.1:11008', '{"kind": "follow", "node": "127.0.0.1:11009", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:34.646049+00', '2027-01-08 11:34:34.699159+00'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', 'follow:127.0.0.1:11010', 1, 'follow', 'Make 127.0.0.1:11010 a replica of 127.0.0.1:11008', '{"kind": "follow", "node": "127.0.0.1:11010", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:34.646129+00', '2027-01-08 11:34:34.699219+00'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', 'await_sync:127.0.0.1:11010', 4, 'await_sync', 'Wait until 127.0.0.1:11010 has the data of 127.0.0.1:11008', '{"kind": "await_sync", "node": "127.0.0.1:11010", "primary": "127.0.0.1:11008"}', '["127.0.0.1:11010"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:34:34.699728+00', '2027-01-08 11:34:34.749+00'),
	('01a2f514-8c2b-7320-a463-5d9e76443a18', 'hand_over:127.0.0.1:11008', 0, 'hand_over', 'Make 127.0.0.1:11008 primary in place of 127.0.0.1:11009, without asking it', '{"to": "127.0.0.1:11008", "from": "127.0.0.1:11009", "kind": "hand_over", "index": 0, "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "method": "force", "others": ["127.0.0.1:11010"], "restarts": false, "expected_ms": null}', '["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"]', '["lost_writes:127.0.0.1:11009"]', 'done', 1, NULL, NULL, '2027-01-08 11:34:54.380652+00', '2027-01-08 11:34:54.460494+00'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', 'rewrite_config:127.0.0.1:11009', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11009 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11009"}', '["127.0.0.1:11009"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:34.749504+00', '2027-01-08 11:34:34.800396+00'),
	('01a2f514-3f11-7295-8f12-e2938f2269ce', 'rewrite_config:127.0.0.1:11010', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:34.749541+00', '2027-01-08 11:34:34.800618+00'),
	('01a2f514-8116-72ae-a468-23b5a0bf8e5c', 'follow:127.0.0.1:11013', 0, 'follow', 'Make 127.0.0.1:11013 a replica of 127.0.0.1:11011', '{"kind": "follow", "node": "127.0.0.1:11013", "primary": "127.0.0.1:11011"}', '["127.0.0.1:11013"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-8116-72ae-a468-23b5a0bf8e5c', 'rewrite_config:127.0.0.1:11013', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11013 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11013"}', '["127.0.0.1:11013"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-817b-7382-9566-d50e39196420', 'rewrite_config:127.0.0.1:11010', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:51.715398+00', '2027-01-08 11:34:51.764048+00'),
	('01a2f514-8c2b-7320-a463-5d9e76443a18', 'rewrite_config:127.0.0.1:11008', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11008 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11008"}', '["127.0.0.1:11008"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:54.465468+00', '2027-01-08 11:34:54.52891+00'),
	('01a2f514-8c2b-7320-a463-5d9e76443a18', 'rewrite_config:127.0.0.1:11010', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11010 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11010"}', '["127.0.0.1:11010"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:34:54.465514+00', '2027-01-08 11:34:54.528976+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'meet:127.0.0.1:11016', 3, 'meet', 'Introduce 127.0.0.1:11016 to 127.0.0.1:11018', '{"kind": "meet", "node": "127.0.0.1:11016", "others": ["127.0.0.1:11018"]}', '["127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:09.760802+00', '2027-01-08 11:35:09.8929+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'move_slots:127.0.0.1:11016:127.0.0.1:11018', 4, 'move_slots', 'Move 1366 slots from 127.0.0.1:11016 to 127.0.0.1:11018', '{"to": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "big": [], "how": "keys", "from": {"id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "15018-16383", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 5, "unit": "keys", "total": 5, "eta_seconds": 0.0, "rate_per_second": 24.470221059915}', NULL, '2027-01-08 11:35:11.343529+00', '2027-01-08 11:35:11.59347+00'),
	('01a2f514-d308-7071-839a-51dd037ece54', 'set_temporary:127.0.0.1:11018', 0, 'set_temporary', 'Set cluster-allow-replica-migration to no on 127.0.0.1:11018 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11018", "settings": {"cluster-allow-replica-migration": "no"}}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'move_slots:127.0.0.1:11018:127.0.0.1:11014', 1, 'move_slots', 'Move 1366 slots from 127.0.0.1:11018 to 127.0.0.1:11014', '{"to": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "address": "127.0.0.1:11014"}, "big": [], "how": "keys", "from": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "4096-5460,9557", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', 'move_slots:127.0.0.1:11015:127.0.0.1:11014', 0, 'move_slots', 'Move 819 slots from 127.0.0.1:11015 to 127.0.0.1:11014', '{"to": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "address": "127.0.0.1:11014"}, "big": [], "how": "keys", "from": {"id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "address": "127.0.0.1:11015"}, "kind": "move_slots", "slots": "8738-9556", "max_latency_ms": 5}', '["127.0.0.1:11015", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'set_temporary:127.0.0.1:11014', 0, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11014 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11014", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.691649+00', '2027-01-08 11:35:06.73119+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'set_temporary:127.0.0.1:11015', 1, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11015 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11015", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.691724+00', '2027-01-08 11:35:06.731226+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'set_temporary:127.0.0.1:11016', 2, 'set_temporary', 'Set cluster-node-timeout to 500 and repl-diskless-sync-delay to 0 on 127.0.0.1:11016 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11016", "settings": {"cluster-node-timeout": "500", "repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.691735+00', '2027-01-08 11:35:06.731231+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'meet:127.0.0.1:11014', 6, 'meet', 'Introduce 127.0.0.1:11014 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.771329+00', '2027-01-08 11:35:06.87161+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'claim_slots:127.0.0.1:11014', 3, 'claim_slots', 'Assign slots 0-5460 to 127.0.0.1:11014', '{"kind": "claim_slots", "node": "127.0.0.1:11014", "epoch": 1, "slots": "0-5460"}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.731848+00', '2027-01-08 11:35:06.770739+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'claim_slots:127.0.0.1:11015', 4, 'claim_slots', 'Assign slots 5461-10921 to 127.0.0.1:11015', '{"kind": "claim_slots", "node": "127.0.0.1:11015", "epoch": 2, "slots": "5461-10921"}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.731884+00', '2027-01-08 11:35:06.770774+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'claim_slots:127.0.0.1:11016', 5, 'claim_slots', 'Assign slots 10922-16383 to 127.0.0.1:11016', '{"kind": "claim_slots", "node": "127.0.0.1:11016", "epoch": 3, "slots": "10922-16383"}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.731891+00', '2027-01-08 11:35:06.770778+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'meet:127.0.0.1:11014', 0, 'meet', 'Introduce 127.0.0.1:11014 to 4 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.760714+00', '2027-01-08 11:35:09.89285+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'meet:127.0.0.1:11015', 7, 'meet', 'Introduce 127.0.0.1:11015 to 127.0.0.1:11016', '{"kind": "meet", "node": "127.0.0.1:11015", "others": ["127.0.0.1:11016"]}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:06.771362+00', '2027-01-08 11:35:06.871648+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'meet:127.0.0.1:11017', 1, 'meet', 'Introduce 127.0.0.1:11017 to 3 other nodes', '{"kind": "meet", "node": "127.0.0.1:11017", "others": ["127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.760764+00', '2027-01-08 11:35:09.892886+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'await_agreement', 8, 'await_agreement', 'Wait until all 3 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:06.815005+00', '2027-01-08 11:35:08.480985+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'meet:127.0.0.1:11015', 2, 'meet', 'Introduce 127.0.0.1:11015 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11015", "others": ["127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.760776+00', '2027-01-08 11:35:09.892896+00'),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'leave:127.0.0.1:11020', 5, 'leave', 'Take 127.0.0.1:11020 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11020", "bares": null, "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'rewrite_config:127.0.0.1:11020', 6, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'restore_settings:127.0.0.1:11014', 9, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11014', '{"kind": "restore_settings", "node": "127.0.0.1:11014", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:08.481927+00', '2027-01-08 11:35:08.519627+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'restore_settings:127.0.0.1:11015', 10, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11015', '{"kind": "restore_settings", "node": "127.0.0.1:11015", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:08.481966+00', '2027-01-08 11:35:08.519664+00'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', 'rewrite_config:127.0.0.1:11022', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11022 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11022"}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:36.595858+00', '2027-01-08 11:35:36.671636+00'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', 'rewrite_config:127.0.0.1:11023', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:36.595891+00', '2027-01-08 11:35:36.671671+00'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', 'configure:127.0.0.1:11022', 0, 'configure', 'Set maxmemory-samples to 7 on 127.0.0.1:11022', '{"kind": "configure", "node": "127.0.0.1:11022", "login": false, "settings": {"maxmemory-samples": "7"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:36.556976+00', '2027-01-08 11:35:36.595289+00'),
	('01a2f515-3017-711b-9f1e-4e380cb140dd', 'configure:127.0.0.1:11023', 1, 'configure', 'Set maxmemory-samples to 7 on 127.0.0.1:11023', '{"kind": "configure", "node": "127.0.0.1:11023", "login": false, "settings": {"maxmemory-samples": "7"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:36.55702+00', '2027-01-08 11:35:36.595323+00'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', 'leave:127.0.0.1:11014', 0, 'leave', 'Take 127.0.0.1:11014 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11014", "bares": 0, "identity": "5956dff483c0e2cd203a10012fdea2d1219459d5"}', '["127.0.0.1:11014"]', '["redundancy:shard-0"]', 'done', 1, NULL, NULL, '2027-01-08 11:35:38.913395+00', '2027-01-08 11:35:38.983873+00'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'release_writes:127.0.0.1:11022', 2, 'release_writes', 'Let writes to 127.0.0.1:11022 go on', '{"kind": "release_writes", "node": "127.0.0.1:11022", "pauses": [{"until": "2027-01-08T11:35:40.254855367Z"}]}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:40.139755+00', '2027-01-08 11:35:40.859696+00'),
	('01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'restore_settings:127.0.0.1:11016', 11, 'restore_settings', 'Restore cluster-node-timeout (1000) on 127.0.0.1:11016', '{"kind": "restore_settings", "node": "127.0.0.1:11016", "settings": {"cluster-node-timeout": "1000"}}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:08.481974+00', '2027-01-08 11:35:08.519669+00'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', 'meet:127.0.0.1:11014', 0, 'meet', 'Introduce 127.0.0.1:11014 to 3 other nodes', '{"kind": "meet", "node": "127.0.0.1:11014", "others": ["127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.087108+00', '2027-01-08 11:35:09.173556+00'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', 'meet:127.0.0.1:11017', 1, 'meet', 'Introduce 127.0.0.1:11017 to 2 other nodes', '{"kind": "meet", "node": "127.0.0.1:11017", "others": ["127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.087158+00', '2027-01-08 11:35:09.173593+00'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', 'replicate:127.0.0.1:11017', 2, 'replicate', 'Make 127.0.0.1:11017 a replica of 127.0.0.1:11014', '{"kind": "replicate", "node": "127.0.0.1:11017", "tells": ["127.0.0.1:11014", "127.0.0.1:11015", "127.0.0.1:11016"], "primary": "127.0.0.1:11014"}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:09.175169+00', '2027-01-08 11:35:09.219912+00'),
	('01a2f514-c59a-7123-a506-347e892fd2eb', 'await_agreement', 3, 'await_agreement', 'Wait until all 4 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]}', '["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 4, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:09.116818+00', '2027-01-08 11:35:09.38723+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'move_slots:127.0.0.1:11014:127.0.0.1:11018', 5, 'move_slots', 'Move 1365 slots from 127.0.0.1:11014 to 127.0.0.1:11018', '{"to": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "big": [], "how": "keys", "from": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "address": "127.0.0.1:11014"}, "kind": "move_slots", "slots": "4096-5460", "max_latency_ms": 5}', '["127.0.0.1:11014", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 1365, "unit": "slots", "total": 1365, "eta_seconds": 0.0, "rate_per_second": 7317.18291866956}', NULL, '2027-01-08 11:35:11.593978+00', '2027-01-08 11:35:11.820134+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'move_slots:127.0.0.1:11015:127.0.0.1:11018', 6, 'move_slots', 'Move 1365 slots from 127.0.0.1:11015 to 127.0.0.1:11018', '{"to": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "big": [], "how": "keys", "from": {"id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "address": "127.0.0.1:11015"}, "kind": "move_slots", "slots": "9557-10921", "max_latency_ms": 5}', '["127.0.0.1:11015", "127.0.0.1:11018"]', '[]', 'done', 1, '{"done": 4, "unit": "keys", "total": 4, "eta_seconds": 0.0, "rate_per_second": 21.108627657613162}', NULL, '2027-01-08 11:35:11.820718+00', '2027-01-08 11:35:12.075551+00'),
	('01a2f514-c830-72f6-9457-45f3e6c0c374', 'await_agreement', 7, 'await_agreement', 'Wait until all 5 nodes agree and replicate', '{"kind": "await_agreement", "members": ["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]}', '["127.0.0.1:11014", "127.0.0.1:11017", "127.0.0.1:11015", "127.0.0.1:11016", "127.0.0.1:11018"]', '[]', 'skipped', 0, NULL, NULL, NULL, '2027-01-08 11:35:12.081667+00'),
	('01a2f514-d308-7071-839a-51dd037ece54', 'move_slots:127.0.0.1:11018:127.0.0.1:11015', 2, 'move_slots', 'Move 1365 slots from 127.0.0.1:11018 to 127.0.0.1:11015', '{"to": {"id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "address": "127.0.0.1:11015"}, "big": [], "how": "keys", "from": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "9558-10921,15018", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11015"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'move_slots:127.0.0.1:11018:127.0.0.1:11016', 3, 'move_slots', 'Move 1365 slots from 127.0.0.1:11018 to 127.0.0.1:11016', '{"to": {"id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "address": "127.0.0.1:11016"}, "big": [], "how": "keys", "from": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "15019-16383", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11016"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'restore_settings:127.0.0.1:11018', 4, 'restore_settings', 'Restore cluster-allow-replica-migration (yes) on 127.0.0.1:11018', '{"kind": "restore_settings", "node": "127.0.0.1:11018", "settings": {"cluster-allow-replica-migration": "yes"}}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'leave:127.0.0.1:11018', 5, 'leave', 'Take 127.0.0.1:11018 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11018", "bares": null, "identity": "09363dfc1e9ff98016e2f57d1e2bf199f515230f"}', '["127.0.0.1:11018"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'forget:127.0.0.1:11014', 6, 'forget', 'Have 127.0.0.1:11014 forget the old identity of 127.0.0.1:11018', '{"ids": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11014"}', '["127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'forget:127.0.0.1:11015', 7, 'forget', 'Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11018', '{"ids": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11015"}', '["127.0.0.1:11015"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'forget:127.0.0.1:11016', 8, 'forget', 'Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11018', '{"ids": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11016"}', '["127.0.0.1:11016"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d308-7071-839a-51dd037ece54', 'forget:127.0.0.1:11017', 9, 'forget', 'Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11018', '{"ids": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "127.0.0.1:11018"}, "kind": "forget", "node": "127.0.0.1:11017"}', '["127.0.0.1:11017"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', 'move_slots:127.0.0.1:11016:127.0.0.1:11014', 1, 'move_slots', 'Move 819 slots from 127.0.0.1:11016 to 127.0.0.1:11014', '{"to": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "address": "127.0.0.1:11014"}, "big": [], "how": "keys", "from": {"id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "14199-15017", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d3ca-73ac-8c09-5aba73db156a', 'move_slots:127.0.0.1:11018:127.0.0.1:11014', 2, 'move_slots', 'Move 819 slots from 127.0.0.1:11018 to 127.0.0.1:11014', '{"to": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "address": "127.0.0.1:11014"}, "big": [], "how": "keys", "from": {"id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "address": "127.0.0.1:11018"}, "kind": "move_slots", "slots": "15565-16383", "max_latency_ms": 5}', '["127.0.0.1:11018", "127.0.0.1:11014"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1841-76d3-8abd-42649eb9468b', 'leave:127.0.0.1:11020', 0, 'leave', 'Take 127.0.0.1:11020 out of the topology', '{"kind": "leave", "node": "127.0.0.1:11020", "bares": 0, "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff"}', '["127.0.0.1:11020"]', '["redundancy:shard-0"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1841-76d3-8abd-42649eb9468b', 'rewrite_config:127.0.0.1:11020', 1, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'set_temporary:127.0.0.1:11019', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:12.974867+00', '2027-01-08 11:35:13.016346+00'),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'set_temporary:127.0.0.1:11020', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11020 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11020", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:12.974918+00', '2027-01-08 11:35:13.016382+00'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', 'configure:127.0.0.1:11019', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11019', '{"kind": "configure", "node": "127.0.0.1:11019", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:29.578067+00', '2027-01-08 11:35:29.624799+00'),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'follow:127.0.0.1:11020', 2, 'follow', 'Make 127.0.0.1:11020 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11020", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:13.01691+00', '2027-01-08 11:35:13.03888+00'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', 'configure:127.0.0.1:11020', 1, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11020', '{"kind": "configure", "node": "127.0.0.1:11020", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:29.578157+00', '2027-01-08 11:35:29.624841+00'),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'reset_node:127.0.0.1:11020', 0, 'reset_node', 'Empty 127.0.0.1:11020', '{"kind": "reset_node", "node": "127.0.0.1:11020", "term": {"keys": 1, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "serves": false, "identity": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "functions": false, "expired_keys": 0}}', '["127.0.0.1:11020"]', '["flush:127.0.0.1:11020"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:13.039398+00', '2027-01-08 11:35:13.066524+00'),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'restore_settings:127.0.0.1:11020', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11020', '{"kind": "restore_settings", "node": "127.0.0.1:11020", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:13.039435+00', '2027-01-08 11:35:13.066558+00'),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'reset_node:127.0.0.1:11019', 1, 'reset_node', 'Empty 127.0.0.1:11019', '{"kind": "reset_node", "node": "127.0.0.1:11019", "term": {"keys": 1, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "serves": true, "identity": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "functions": false, "expired_keys": 0}}', '["127.0.0.1:11019"]', '["flush:127.0.0.1:11019"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'rewrite_config:127.0.0.1:11020', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:13.066958+00', '2027-01-08 11:35:13.106717+00'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', 'rewrite_config:127.0.0.1:11019', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11019"}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:29.625915+00', '2027-01-08 11:35:29.670657+00'),
	('01a2f515-15c7-7648-acbf-11f9a69cbe63', 'rewrite_config:127.0.0.1:11020', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:29.625955+00', '2027-01-08 11:35:29.6707+00'),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'configure:127.0.0.1:11021', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11021', '{"kind": "configure", "node": "127.0.0.1:11021", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'set_temporary:127.0.0.1:11019', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'follow:127.0.0.1:11021', 2, 'follow', 'Make 127.0.0.1:11021 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11021", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-17c9-7377-87e1-2425c3358ff5', 'rewrite_config:127.0.0.1:11021', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11021 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11021"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'rewrite_config:127.0.0.1:11020', 2, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-18a2-76ac-a1ca-dab4cb44d0f1', 'rewrite_config:127.0.0.1:11019', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11019"}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'restart_node:127.0.0.1:11020', 0, 'restart_node', 'Have somebody restart 127.0.0.1:11020', '{"how": "wait_for_operator", "host": "127.0.0.1", "kind": "restart_node", "node": "127.0.0.1:11020", "zone": "b", "alone": false, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "demoted_in": "098c6757-6ff2-5542-acb3-b3fb71be0772"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'hand_over:127.0.0.1:11020', 1, 'hand_over', 'Make 127.0.0.1:11020 primary in place of 127.0.0.1:11019', '{"to": "127.0.0.1:11020", "from": "127.0.0.1:11019", "kind": "hand_over", "index": 0, "shard": "098c6757-6ff2-5542-acb3-b3fb71be0772", "method": "graceful", "others": [], "restarts": true, "expected_ms": 10}', '["127.0.0.1:11020", "127.0.0.1:11019"]', '["write_pause:127.0.0.1:11019"]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'release_writes:127.0.0.1:11019', 2, 'release_writes', 'Let writes to 127.0.0.1:11019 go on', '{"kind": "release_writes", "node": "127.0.0.1:11019", "pauses": [{"until": "2027-01-08T11:35:35.295517797Z"}]}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'rewrite_config:127.0.0.1:11020', 3, 'rewrite_config', 'Write the settings of 127.0.0.1:11020 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11020"}', '["127.0.0.1:11020"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'rewrite_config:127.0.0.1:11019', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11019 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11019", "drops_clients": true}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1909-72cc-9c69-d1765db83702', 'restart_node:127.0.0.1:11019', 5, 'restart_node', 'Have somebody restart 127.0.0.1:11019', '{"how": "wait_for_operator", "host": "127.0.0.1", "kind": "restart_node", "node": "127.0.0.1:11019", "zone": "a", "alone": false, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "demoted_in": "098c6757-6ff2-5542-acb3-b3fb71be0772"}', '["127.0.0.1:11019"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'restore_settings:127.0.0.1:11022', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11022', '{"kind": "restore_settings", "node": "127.0.0.1:11022", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.357728+00', '2027-01-08 11:35:31.407968+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'restore_settings:127.0.0.1:11023', 4, 'restore_settings', 'Restore repl-diskless-sync-delay (5) on 127.0.0.1:11023', '{"kind": "restore_settings", "node": "127.0.0.1:11023", "settings": {"repl-diskless-sync-delay": "5"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.357767+00', '2027-01-08 11:35:31.408016+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'set_temporary:127.0.0.1:11022', 0, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11022 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11022", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11022"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.265054+00', '2027-01-08 11:35:31.3032+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'set_temporary:127.0.0.1:11023', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11023 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11023", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.265121+00', '2027-01-08 11:35:31.303239+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'watch:127.0.0.1:11024', 6, 'watch', 'Have 127.0.0.1:11024 watch `queue` with quorum 2', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11024"}', '["127.0.0.1:11024"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.457216+00', '2027-01-08 11:35:31.520725+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'follow:127.0.0.1:11023', 2, 'follow', 'Make 127.0.0.1:11023 a replica of 127.0.0.1:11022', '{"kind": "follow", "node": "127.0.0.1:11023", "primary": "127.0.0.1:11022"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.303804+00', '2027-01-08 11:35:31.356837+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'watch:127.0.0.1:11025', 7, 'watch', 'Have 127.0.0.1:11025 watch `queue` with quorum 2', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11025"}', '["127.0.0.1:11025"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.45726+00', '2027-01-08 11:35:31.520762+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'watch:127.0.0.1:11026', 8, 'watch', 'Have 127.0.0.1:11026 watch `queue` with quorum 2', '{"kind": "watch", "name": "queue", "login": false, "quorum": 2, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.457268+00', '2027-01-08 11:35:31.520766+00'),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'rewrite_config:127.0.0.1:11023', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:31.408614+00', '2027-01-08 11:35:31.455385+00'),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'watch:127.0.0.1:11024', 0, 'watch', 'Have 127.0.0.1:11024 watch `queue` with quorum 3', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11024"}', '["127.0.0.1:11024"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'watch:127.0.0.1:11025', 1, 'watch', 'Have 127.0.0.1:11025 watch `queue` with quorum 3', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11025"}', '["127.0.0.1:11025"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-1c17-75f1-b7d7-9237bf735043', 'await_watch', 9, 'await_watch', 'Wait until all 3 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]', '[]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:31.521367+00', '2027-01-08 11:35:33.794234+00'),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'watch:127.0.0.1:11026', 2, 'watch', 'Have 127.0.0.1:11026 watch `queue` with quorum 3', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'watch:127.0.0.1:11027', 3, 'watch', 'Have 127.0.0.1:11027 watch `queue` with quorum 3', '{"kind": "watch", "name": "queue", "login": false, "quorum": 3, "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "options": {"down-after-milliseconds": 1000}, "primary": "127.0.0.1:11022", "sentinel": "127.0.0.1:11027"}', '["127.0.0.1:11027"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2b2b-76c0-9d5d-ea345f71f1c7', 'await_watch', 4, 'await_watch', 'Wait until all 4 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]}}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026", "127.0.0.1:11027"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', 'unwatch:127.0.0.1:11026', 0, 'unwatch', 'Have 127.0.0.1:11026 watch `queue` no more', '{"kind": "unwatch", "name": "queue", "sentinel": "127.0.0.1:11026"}', '["127.0.0.1:11026"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', 'forget_ghosts:127.0.0.1:11024', 1, 'forget_ghosts', 'Have 127.0.0.1:11024 forget 1 nodes that are gone', '{"kind": "forget_ghosts", "ghosts": {"replicas": [], "sentinels": ["c82e34d0cbe6b945b42b8e4970b36dac1efb0a92"]}, "sentinel": "127.0.0.1:11024", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}}', '["127.0.0.1:11024"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-2bb8-70a7-9d73-bcd8465ea307', 'forget_ghosts:127.0.0.1:11025', 2, 'forget_ghosts', 'Have 127.0.0.1:11025 forget 1 nodes that are gone', '{"kind": "forget_ghosts", "ghosts": {"replicas": [], "sentinels": ["c82e34d0cbe6b945b42b8e4970b36dac1efb0a92"]}, "sentinel": "127.0.0.1:11025", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025"]}}', '["127.0.0.1:11025"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-3606-74b8-83ab-2f404a7a57ce', 'fail_over:127.0.0.1:11017', 0, 'fail_over', 'Make 127.0.0.1:11017 primary of shard 0 in place of 127.0.0.1:11014', '{"to": "127.0.0.1:11017", "from": "127.0.0.1:11014", "kind": "fail_over", "index": 0, "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "slots": "0-4095", "method": "graceful", "from_id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "expected_ms": 50}', '["127.0.0.1:11017", "127.0.0.1:11014"]', '["write_pause:127.0.0.1:11014"]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:37.840505+00', '2027-01-08 11:35:38.63929+00'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', 'forget:127.0.0.1:11015', 1, 'forget', 'Have 127.0.0.1:11015 forget the old identity of 127.0.0.1:11014', '{"ids": {"5956dff483c0e2cd203a10012fdea2d1219459d5": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11015"}', '["127.0.0.1:11015"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:38.984502+00', '2027-01-08 11:35:39.054863+00'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', 'forget:127.0.0.1:11016', 2, 'forget', 'Have 127.0.0.1:11016 forget the old identity of 127.0.0.1:11014', '{"ids": {"5956dff483c0e2cd203a10012fdea2d1219459d5": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11016"}', '["127.0.0.1:11016"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:38.98456+00', '2027-01-08 11:35:39.054897+00'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', 'forget:127.0.0.1:11017', 3, 'forget', 'Have 127.0.0.1:11017 forget the old identity of 127.0.0.1:11014', '{"ids": {"5956dff483c0e2cd203a10012fdea2d1219459d5": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11017"}', '["127.0.0.1:11017"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:38.984576+00', '2027-01-08 11:35:39.054903+00'),
	('01a2f515-3a31-752b-9567-8ea36c0f601a', 'forget:127.0.0.1:11018', 4, 'forget', 'Have 127.0.0.1:11018 forget the old identity of 127.0.0.1:11014', '{"ids": {"5956dff483c0e2cd203a10012fdea2d1219459d5": "127.0.0.1:11014"}, "kind": "forget", "node": "127.0.0.1:11018"}', '["127.0.0.1:11018"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:38.984584+00', '2027-01-08 11:35:39.054907+00'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'switch_over:127.0.0.1:11023', 1, 'switch_over', 'Have 127.0.0.1:11026 make 127.0.0.1:11023 primary in place of 127.0.0.1:11022', '{"to": "127.0.0.1:11023", "from": "127.0.0.1:11022", "kind": "switch_over", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "method": "graceful", "pause_ms": 500, "sentinel": "127.0.0.1:11026", "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}}', '["127.0.0.1:11026", "127.0.0.1:11023", "127.0.0.1:11022"]', '["write_pause:127.0.0.1:11022"]', 'done', 1, '{"done": 0, "unit": "nodes", "total": 1, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:39.781184+00', '2027-01-08 11:35:40.137457+00'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'follow:127.0.0.1:11021', 2, 'follow', 'Make 127.0.0.1:11021 a replica of 127.0.0.1:11019', '{"kind": "follow", "node": "127.0.0.1:11021", "primary": "127.0.0.1:11019"}', '["127.0.0.1:11021"]', '[]', 'pending', 0, NULL, NULL, NULL, NULL),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'configure:127.0.0.1:11021', 0, 'configure', 'Set maxmemory to 64mb, the replication login on 127.0.0.1:11021', '{"kind": "configure", "node": "127.0.0.1:11021", "login": true, "settings": {"maxmemory": "64mb"}}', '["127.0.0.1:11021"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:39.296743+00', '2027-01-08 11:35:39.333991+00'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'set_temporary:127.0.0.1:11019', 1, 'set_temporary', 'Set repl-diskless-sync-delay to 0 on 127.0.0.1:11019 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "0"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:39.334672+00', '2027-01-08 11:35:39.368512+00'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'restore_settings:127.0.0.1:11019', 3, 'restore_settings', 'Restore repl-diskless-sync-delay (2) on 127.0.0.1:11019', '{"kind": "restore_settings", "node": "127.0.0.1:11019", "settings": {"repl-diskless-sync-delay": "2"}}', '["127.0.0.1:11019"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:39.369085+00', '2027-01-08 11:35:39.404997+00'),
	('01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'rewrite_config:127.0.0.1:11021', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11021 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11021"}', '["127.0.0.1:11021"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:39.405563+00', '2027-01-08 11:35:39.443394+00'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'restore_settings:127.0.0.1:11023', 3, 'restore_settings', 'Restore replica-priority (100) on 127.0.0.1:11023', '{"kind": "restore_settings", "node": "127.0.0.1:11023", "settings": {"replica-priority": "100"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:40.860278+00', '2027-01-08 11:35:40.927532+00'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'rewrite_config:127.0.0.1:11022', 5, 'rewrite_config', 'Write the settings of 127.0.0.1:11022 to its config file, and disconnect its clients', '{"kind": "rewrite_config", "node": "127.0.0.1:11022", "drops_clients": true}', '["127.0.0.1:11022"]', '[]', 'running', 1, NULL, NULL, '2027-01-08 11:35:41.096483+00', NULL),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'rewrite_config:127.0.0.1:11023', 4, 'rewrite_config', 'Write the settings of 127.0.0.1:11023 to its config file', '{"kind": "rewrite_config", "node": "127.0.0.1:11023"}', '["127.0.0.1:11023"]', '[]', 'running', 1, NULL, NULL, '2027-01-08 11:35:41.096526+00', NULL),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'set_temporary:127.0.0.1:11023', 0, 'set_temporary', 'Set replica-priority to 1 on 127.0.0.1:11023 for a while', '{"kind": "set_temporary", "node": "127.0.0.1:11023", "settings": {"replica-priority": "1"}}', '["127.0.0.1:11023"]', '[]', 'done', 1, NULL, NULL, '2027-01-08 11:35:39.734787+00', '2027-01-08 11:35:39.780539+00'),
	('01a2f515-3d53-77f4-844a-494b41d54d63', 'await_watch', 6, 'await_watch', 'Wait until all 3 Sentinels know the deployment and could agree on a failover', '{"kind": "await_watch", "early": false, "watchers": {"name": "queue", "members": ["127.0.0.1:11022", "127.0.0.1:11023"], "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}, "allows_ghosts": true}', '["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]', '[]', 'running', 2, '{"done": 0, "unit": "nodes", "total": 3, "eta_seconds": null, "rate_per_second": null}', NULL, '2027-01-08 11:35:40.928164+00', NULL),
	('01a2f515-43b8-7012-a4a6-32a8fa79de05', 'move_slots:127.0.0.1:11016:127.0.0.1:11015', 0, 'move_slots', 'Move 100 slots from 127.0.0.1:11016 to 127.0.0.1:11015', '{"to": {"id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "address": "127.0.0.1:11015"}, "big": [], "how": "keys", "from": {"id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "address": "127.0.0.1:11016"}, "kind": "move_slots", "slots": "14300-14399", "max_latency_ms": 5}', '["127.0.0.1:11016", "127.0.0.1:11015"]', '[]', 'running', 1, '{"done": 0, "unit": "keys", "total": 1, "eta_seconds": null, "rate_per_second": 0.0}', NULL, '2027-01-08 11:35:41.396005+00', NULL);


--
-- Data for Name: stream_tickets; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.stream_tickets VALUES
	('\xb254557211d056812d63e040098f8738aa3ffd74d7b728f454af545b209f323e', '01a2f513-f28e-759f-a7c8-f091188b139f', '2027-01-08 11:35:15.150979+00');


--
-- Data for Name: testimonies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.testimonies VALUES
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '127.0.0.1:11009', 'reeve recorded:30724', 'refusal', '2027-01-08 11:34:53.245018+00'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', '127.0.0.1:11011', 'reeve recorded:30724', 'refusal', '2027-01-08 11:35:05.374173+00');


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES
	('01a2f513-f387-7399-989c-648d0a2e86e6', 'limited', 'viewer', '{"names": [], "labels": {"team": "web"}}', '\x750eb63a419a61d9688b12a8701153465d64767dc1a4d570f2fdc4052e982f62', 'admin', '2027-01-08 11:34:15.175813+00', NULL, false),
	('01a2f513-f28e-759f-a7c8-f091188b139f', 'admin', 'admin', NULL, '\x52417afc6f75dc31567f21aeece6e43a75bc4875a1e89ea8cc16c3b414728e66', 'settings', '2027-01-08 11:34:14.928517+00', NULL, true);


--
-- Data for Name: topologies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topologies VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', 'cache', '{"team": "web"}', 2, 1, true, 38, '{"marks": [{"node": "127.0.0.1:11006", "what": {"keys": 1, "mark": "emptied", "offset": 53, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2"}}], "nodes": {"127.0.0.1:11006": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1340904, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "07148d6101c7b1fecd033f99e1ba88d04f56cbf2", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11006, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11006", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 7}, "clock_ms": 1799408136025, "commands": 2862, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12705792, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.026072093Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408073, "last_bgsave_ok": true}, "replication": {"offset": 84, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 84, "address": "127.0.0.1:11007", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}, {"offset": 14, "uptime_seconds": 10}, {"offset": 28, "uptime_seconds": 21}, {"offset": 42, "uptime_seconds": 30}, {"offset": 56, "uptime_seconds": 41}, {"offset": 70, "uptime_seconds": 50}, {"offset": 84, "uptime_seconds": 61}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 63, "cluster_enabled": false, "has_config_file": true, "connected_clients": 1, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11007": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1445064, "client_bytes": 25896, "uncounted_bytes": 0}, "run_id": "71f341cc2317aa4393b9e9eec734365441219182", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11007, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11007", "save": "", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 9}, "clock_ms": 1799408136018, "commands": 3588, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12926976, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.019352804Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408070, "last_bgsave_ok": true}, "replication": {"offset": 84, "replid": "298ee15bed9afb2f829db2c775e75fd63156d421", "link_up": true, "primary": "127.0.0.1:11006", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 3, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 66, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11006": 1, "127.0.0.1:11007": 1}, "node": "127.0.0.1:11006", "epoch": 0, "offset": 53, "run_id": "5ead229bc6fb2faa8dd1eb370edbbb1fb6ff1405", "seen_at": "2027-01-08T11:34:32.985575421Z"}}', '2027-01-08 11:35:36.034369+00', '2027-01-08 11:34:30.315786+00', '2027-01-08 11:34:30.750603+00', 'steady', '2027-01-08 11:34:38.944553+00'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', 'queue', '{}', 1, 1, true, 54, '{"marks": [{"node": "127.0.0.1:11009", "what": {"mark": "deposed", "shard": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "forced": true, "offset": 3346, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2", "run_id": "", "successor": "127.0.0.1:11008", "last_seen_at": "2027-01-08T11:34:52.245750403Z", "successor_run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb"}}], "nodes": {"127.0.0.1:11008": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1691152, "client_bytes": 27200, "uncounted_bytes": 0}, "run_id": "2a0aa1eb348f208da089962b5c8f64823dc7a8eb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11008, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11008", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23, "READONLY": 1}, "clock_ms": 1799408139474, "commands": 4833, "full_syncs": 2, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12894208, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.475703898Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3402, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 3402, "address": "127.0.0.1:11010", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 3346, "uptime_seconds": 20}, {"offset": 3360, "uptime_seconds": 31}, {"offset": 3374, "uptime_seconds": 40}, {"offset": 3388, "uptime_seconds": 51}, {"offset": 3402, "uptime_seconds": 60}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 65, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11009": {"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.143045384Z", "run_id": "42e9548be81195d50da24ce82e1d7e8efb4da479", "contact": {"ip": "127.0.0.1", "port": 11009, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.245750403Z"}, "127.0.0.1:11010": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1499632, "client_bytes": 31264, "uncounted_bytes": 0}, "run_id": "521b5a78afdf6b68e0ca6ae3338d0e6140fd2988", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11010, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11010", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 17}, "clock_ms": 1799408139473, "commands": 4678, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12656640, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.475468797Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"before": {"offset": 3347, "replid": "34f7fae43a94adf4b57bede974e39fab58b1dcb2"}, "offset": 3402, "replid": "3a1ab34d3c5cc6b837a06644097269788e459415", "link_up": true, "primary": "127.0.0.1:11008", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 5, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 65, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}, "last_primary": {"keys": {"127.0.0.1:11008": 7, "127.0.0.1:11009": 7, "127.0.0.1:11010": 7}, "node": "127.0.0.1:11009", "epoch": 0, "offset": 692, "run_id": "42e9548be81195d50da24ce82e1d7e8efb4da479", "seen_at": "2027-01-08T11:34:51.646152167Z"}}', '2027-01-08 11:35:39.495518+00', '2027-01-08 11:34:34.514343+00', '2027-01-08 11:34:34.514343+00', 'degraded', '2027-01-08 11:34:54.442233+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', 'carts', '{}', 2, 1, true, 67, '{"marks": [{"node": "127.0.0.1:11022", "what": {"mark": "deposed", "shard": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "forced": false, "offset": 1595, "replid": "324f203929f80b37227b9a0b258c1e90255a0942", "run_id": "194e139091e0352fc82448145723df0d9f72609f", "last_keys": 0, "successor": "127.0.0.1:11023", "last_replid": "324f203929f80b37227b9a0b258c1e90255a0942", "successor_run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb"}}, {"node": "127.0.0.1:11022", "what": {"mark": "paused", "until": "2027-01-08T11:35:40.254855367Z"}}, {"node": "127.0.0.1:11022", "what": {"mark": "unwritten"}}, {"node": "127.0.0.1:11023", "what": {"mark": "setting", "name": "replica-priority", "original": "100"}}, {"node": "127.0.0.1:11023", "what": {"mark": "unwritten"}}], "nodes": {"127.0.0.1:11022": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1596480, "client_bytes": 77856, "uncounted_bytes": 0}, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11022, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408140951, "commands": 2436, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13008896, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.954829527Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1609, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": true, "primary": "127.0.0.1:11023", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 0, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 4, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11023": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1689888, "client_bytes": 75264, "uncounted_bytes": 0}, "run_id": "5aa135789b4dbdca66ab5a935443cfaec9abafdb", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11023, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "maxmemory-samples": "7", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 23}, "clock_ms": 1799408140952, "commands": 2481, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12890112, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.956026550Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408130, "last_bgsave_ok": true}, "replication": {"before": {"offset": 1596, "replid": "324f203929f80b37227b9a0b258c1e90255a0942"}, "offset": 1609, "replid": "d6a102ddddb724bc9695641fa863597dcda11659", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 1595, "address": "127.0.0.1:11022", "lag_seconds": 0}], "read_only": null, "past_offsets": [{"offset": 1595, "uptime_seconds": 10}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11024": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "d110df81b4cd60d21eb79b5538e297eebfbd25a6", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc", "watches": {"queue": {"epoch": 1, "flags": ["master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["slave"], "age_ms": 6, "offset": 1609, "run_id": "194e139091e0352fc82448145723df0d9f72609f", "address": "127.0.0.1:11022", "link_up": true, "priority": 100}], "no_quorum": null, "sentinels": {"c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 559, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.963958440Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11025": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "1e0f353f3e74cb1e1f52691a9e3eb284243f4497", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "cd5478dbdf90d19078c4413801e612bfc8bffa48", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92": {"down": false, "quiet": false, "address": "127.0.0.1:11026"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 523, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.957018789Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 5, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11026": {"keys": 0, "kind": "sentinel", "role": "sentinel", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 0, "uncounted_bytes": 0}, "run_id": "c838f3399924b0f284baadf81bbbf4466caee86a", "cluster": null, "loading": false, "version": "7.0.15", "sentinel": {"tilt": false, "my_id": "c82e34d0cbe6b945b42b8e4970b36dac1efb0a92", "watches": {"queue": {"epoch": 1, "flags": ["disconnected", "master"], "quorum": 2, "run_id": "", "primary": "127.0.0.1:11023", "failover": null, "replicas": [{"flags": ["disconnected", "slave"], "age_ms": 0, "offset": 0, "run_id": "", "address": "127.0.0.1:11022", "link_up": false, "priority": 100}], "no_quorum": null, "sentinels": {"c11b7b6bb209fb09e28ec1ddc276c87c1caef4fc": {"down": false, "quiet": false, "address": "127.0.0.1:11024"}, "cd5478dbdf90d19078c4413801e612bfc8bffa48": {"down": false, "quiet": false, "address": "127.0.0.1:11025"}}, "down_after_ms": 1000, "parallel_syncs": 1, "failover_timeout_ms": 180000}}}, "settings": {}, "functions": false, "statistics": {"errors": {}, "clock_ms": 1799408140952, "commands": 528, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": null, "evicted_keys": 0, "backlog_bytes": 0, "good_replicas": null, "machine_bytes": 0, "resident_bytes": 0, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:40.957704854Z", "persistence": {"aof_enabled": false, "last_save_at": 0, "last_bgsave_ok": false}, "replication": {"offset": 0, "replid": "", "link_up": false, "primary": null, "priority": null, "read_only": null, "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 10, "cluster_enabled": false, "has_config_file": true, "connected_clients": 6, "has_replication_login": false, "replication_login_as_wanted": null}}}', '2027-01-08 11:35:40.975663+00', '2027-01-08 11:35:31.099101+00', '2027-01-08 11:35:36.417948+00', 'changing', '2027-01-08 11:35:39.692672+00'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', 'legacy', '{}', 1, 1, true, 19, '{"marks": [], "nodes": {"127.0.0.1:11011": {"code": "unreachable", "sight": "silent", "since": "2027-01-08T11:34:53.139689407Z", "run_id": "26d9e1e45d52305f0ee375db80161bf3539e962a", "contact": {"ip": "127.0.0.1", "port": 11011, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "message": "connection refused", "reported_at": "2027-01-08T11:34:52.307088823Z"}, "127.0.0.1:11012": {"keys": 0, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1443752, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "d957bef226ebda3e5b07987baba4d0061034431d", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11012, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"dir": "/recorded/11012", "save": "3600 1 300 100 60 10000", "databases": "16", "appendonly": "no", "dbfilename": "dump.rdb", "repl-timeout": "60", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "cluster-config-file": "nodes.conf", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408136753, "commands": 23121, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12730368, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:36.753704405Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408074, "last_bgsave_ok": true}, "replication": {"offset": 14, "replid": "bdbe9d13493cdc2b6b79af4c5997ae19cca6e3dc", "link_up": false, "primary": "127.0.0.1:11011", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": null, "sync_in_progress": false, "link_down_seconds": 44, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 62, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}', '2027-01-08 11:35:36.759261+00', '2027-01-08 11:34:34.893033+00', '2027-01-08 11:34:34.893033+00', 'down', '2027-01-08 11:34:53.144676+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 'orders', '{}', 5, 1, true, 99, '{"marks": [{"node": "127.0.0.1:11014", "what": {"id": "5956dff483c0e2cd203a10012fdea2d1219459d5", "mark": "identity"}}, {"node": "127.0.0.1:11017", "what": {"mark": "hold", "shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "until": "2027-01-08T11:35:42.824289751Z", "elected": false}}], "nodes": {"127.0.0.1:11014": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2417328, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "facfe6ad144c9136aede65fe7455483702562031", "cluster": {"open": [], "my_id": "d4275af804a8eaffc02607f708aa0355388d5987", "peers": {"d4275af804a8eaffc02607f708aa0355388d5987": {"role": "primary", "epoch": 0, "slots": "", "failed": false, "linked": true, "address": "127.0.0.1:11014", "primary": null, "suspect": false, "bus_port": 21014, "handshake": false}}, "health": {"d4275af804a8eaffc02607f708aa0355388d5987": "online"}, "my_epoch": 0, "state_ok": false, "current_epoch": 0}, "contact": {"ip": "127.0.0.1", "port": 11014, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4, "MOVED": 24}, "clock_ms": 1799408141286, "commands": 30164, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13869056, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.290356397Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408138, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93"}, "offset": 94, "replid": "24a30fac98cec37c7f838d99038b545899145718", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 94, "uptime_seconds": 32}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11015": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2425240, "client_bytes": 68872, "uncounted_bytes": 0}, "run_id": "d71d11f54e9c8bb380b23c250d2c246dfeb9b916", "cluster": {"open": [], "my_id": "41f5f332b8eda48f0fe2484e7052959eee9f67ad", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 2, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11015, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408141287, "commands": 28612, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13488128, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.291962486Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "e56445d18724a69bcb61b0d9a26161de70c43585", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11016": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2405936, "client_bytes": 68872, "uncounted_bytes": 0}, "run_id": "5124ae39166eebe2c11fdee9e7d37e8aef565fdc", "cluster": {"open": [], "my_id": "ac5d9669f416d914e6882c8cc3c457122caf4b14", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 3, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11016, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 4}, "clock_ms": 1799408141288, "commands": 28633, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.293343694Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "aecdfebf7d83e33d7bdb7eb45399d40f12758798", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 0}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 3, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11017": {"keys": 6, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2284144, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "e9f5e8e7ca453cd214da3c79d6bbf160a3eef43b", "cluster": {"open": [], "my_id": "93354d1714efb5ca7d3f73f72784d1513201ad16", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 5, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11017, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408141310, "commands": 5583, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13524992, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.322633339Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"before": {"offset": 43, "replid": "76fe11e542ac52271501fd9cff4f3d626c5718fd"}, "offset": 42, "replid": "3fd900f07eb2d7469500b8c75b405d02716f5d93", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 42, "uptime_seconds": 31}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}, "127.0.0.1:11018": {"keys": 9, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 2343304, "client_bytes": 31240, "uncounted_bytes": 0}, "run_id": "e9c446d080d3c0f86cf71cfe1ebeabd9ab3f5999", "cluster": {"open": [], "my_id": "09363dfc1e9ff98016e2f57d1e2bf199f515230f", "peers": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": {"role": "primary", "epoch": 4, "slots": "4096-5460,9557-10921,15018-16383", "failed": false, "linked": true, "address": "127.0.0.1:11018", "primary": null, "suspect": false, "bus_port": 21018, "handshake": false}, "41f5f332b8eda48f0fe2484e7052959eee9f67ad": {"role": "primary", "epoch": 2, "slots": "5461-9556", "failed": false, "linked": true, "address": "127.0.0.1:11015", "primary": null, "suspect": false, "bus_port": 21015, "handshake": false}, "93354d1714efb5ca7d3f73f72784d1513201ad16": {"role": "primary", "epoch": 5, "slots": "0-4095", "failed": false, "linked": true, "address": "127.0.0.1:11017", "primary": null, "suspect": false, "bus_port": 21017, "handshake": false}, "ac5d9669f416d914e6882c8cc3c457122caf4b14": {"role": "primary", "epoch": 3, "slots": "10922-15017", "failed": false, "linked": true, "address": "127.0.0.1:11016", "primary": null, "suspect": false, "bus_port": 21016, "handshake": false}}, "health": {"09363dfc1e9ff98016e2f57d1e2bf199f515230f": "online", "41f5f332b8eda48f0fe2484e7052959eee9f67ad": "online", "93354d1714efb5ca7d3f73f72784d1513201ad16": "online", "ac5d9669f416d914e6882c8cc3c457122caf4b14": "online"}, "my_epoch": 4, "state_ok": true, "current_epoch": 5}, "contact": {"ip": "127.0.0.1", "port": 11018, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "1000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "0", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 5}, "clock_ms": 1799408141289, "commands": 37475, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 13623296, "cluster_connections": 6, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:41.310934721Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408106, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "084405abc47337cf7280a0ede3e4498b5b2103bb", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 3}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": false, "uptime_seconds": 35, "cluster_enabled": true, "has_config_file": true, "connected_clients": 2, "has_replication_login": false, "replication_login_as_wanted": null}}}', '2027-01-08 11:35:41.333326+00', '2027-01-08 11:35:06.543456+00', '2027-01-08 11:35:41.240745+00', 'changing', '2027-01-08 11:35:41.333327+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 'sessions', '{}', 4, 1, true, 58, '{"marks": [], "nodes": {"127.0.0.1:11019": {"keys": 1, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1520992, "client_bytes": 33096, "uncounted_bytes": 0}, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11019, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 14, "NOAUTH": 1}, "clock_ms": 1799408139230, "commands": 2642, "full_syncs": 1, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12759040, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.231210161Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": false, "primary": null, "priority": null, "replicas": [{"state": "online", "offset": 89, "address": "127.0.0.1:11020", "lag_seconds": 1}], "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 1}, {"offset": 14, "uptime_seconds": 11}, {"offset": 75, "uptime_seconds": 17}, {"offset": 89, "uptime_seconds": 22}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 1}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11020": {"keys": 1, "kind": "data", "role": "replica", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 67108864, "used_bytes": 1497952, "client_bytes": 33064, "uncounted_bytes": 0}, "run_id": "2de77bf73d52b0ec49feb454fe81a0bb7b9c94ff", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11020, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "67108864", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 15}, "clock_ms": 1799408139238, "commands": 2615, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12763136, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.238964830Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 89, "replid": "6d4b307f712228e3bff420bcd0b8231d2ff26383", "link_up": true, "primary": "127.0.0.1:11019", "priority": 100, "announced": true, "read_only": true, "last_io_seconds": 7, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 3, "has_replication_login": true, "replication_login_as_wanted": true}, "127.0.0.1:11021": {"keys": 0, "kind": "data", "role": "primary", "sight": "seen", "flavor": "redis", "memory": {"evicts": false, "max_bytes": 0, "used_bytes": 1335864, "client_bytes": 23296, "uncounted_bytes": 0}, "run_id": "2431176ad785dd98e087a8b41087d17d0f507e1b", "cluster": null, "contact": {"ip": "127.0.0.1", "port": 11021, "tls_port": null, "forwarded": false, "tls_cluster": false, "tls_replication": false}, "loading": false, "version": "7.0.15", "settings": {"save": "3600 1 300 100 60 10000", "databases": "16", "maxmemory": "0", "repl-timeout": "60", "protected-mode": "yes", "maxmemory-policy": "noeviction", "replica-priority": "100", "tls-auth-clients": "yes", "replica-read-only": "yes", "aof-use-rdb-preamble": "yes", "cluster-node-timeout": "15000", "min-replicas-max-lag": "10", "min-replicas-to-write": "0", "notify-keyspace-events": "", "repl-diskless-sync-delay": "2", "repl-ping-replica-period": "10", "cluster-announce-hostname": "", "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60", "cluster-replica-no-failover": "no", "stop-writes-on-bgsave-error": "yes", "cluster-allow-replica-migration": "yes", "cluster-preferred-endpoint-type": "ip"}, "functions": false, "statistics": {"errors": {"ERR": 8}, "clock_ms": 1799408139240, "commands": 103, "full_syncs": 0, "max_clients": 10000, "aof_write_ok": true, "evicted_keys": 0, "backlog_bytes": 1048576, "good_replicas": null, "machine_bytes": 25272467456, "resident_bytes": 12476416, "cluster_connections": 0, "rejected_connections": 0}, "observed_at": "2027-01-08T11:35:39.241153600Z", "persistence": {"aof_enabled": false, "last_save_at": 1799408112, "last_bgsave_ok": true}, "replication": {"offset": 0, "replid": "d0f4ba63824414bfaf8c70c1ce411546e53affd5", "link_up": false, "primary": null, "priority": null, "read_only": null, "past_offsets": [{"offset": 0, "uptime_seconds": 27}], "last_io_seconds": null, "sync_in_progress": false, "connected_replicas": 0}, "bus_reachable": null, "requires_login": true, "uptime_seconds": 27, "cluster_enabled": false, "has_config_file": true, "connected_clients": 2, "has_replication_login": true, "replication_login_as_wanted": true}}, "last_primary": {"keys": {"127.0.0.1:11019": 1, "127.0.0.1:11020": 1, "127.0.0.1:11021": 0}, "node": "127.0.0.1:11019", "epoch": 0, "offset": 89, "run_id": "1e6b9e901328ea1b38d163e0a89ed5df3ecd987a", "seen_at": "2027-01-08T11:35:39.231210161Z"}}', '2027-01-08 11:35:39.248906+00', '2027-01-08 11:35:12.831605+00', '2027-01-08 11:35:39.179258+00', 'degraded', '2027-01-08 11:35:39.248907+00');


--
-- Data for Name: topology_nodes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topology_nodes VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-2eae-7009-9184-5a68b281a9b9', 'data'),
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', '01a2f514-2eb3-77c4-a016-c30a27151c3e', 'data'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f514-3f15-7494-a905-ce0b19d10851', 'data'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f514-3f18-71a8-aa56-9b2f685e643a', 'data'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', '01a2f514-3f1a-7507-aea2-6a473953c838', 'data'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', '01a2f514-408e-74b1-96b1-621e7f8eb5f2', 'data'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', '01a2f514-408f-77b7-916f-fd264ed33186', 'data'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-bc34-7456-9171-45ed97031d6e', 'data'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-bc35-767b-80c4-649572b14602', 'data'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-bc36-724b-ad3a-4bf2743b5785', 'data'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-c5b0-73a0-a1b9-8973769e0af6', 'data'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', '01a2f514-c850-76f4-977c-a92f037be45e', 'data'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f514-d4ca-73f9-a0df-45a5d388b7a5', 'data'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f514-d4cb-7068-9b22-a9bc98d3ccdb', 'data'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c1d-7018-a814-0eb77c9e486e', 'data'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c24-7137-8137-27ac308b27b7', 'data'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c26-765b-b7f7-fa021112b61d', 'sentinel'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c27-728f-a423-2180ac388752', 'sentinel'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', '01a2f515-1c28-7737-a25f-801c25dcf4e5', 'sentinel'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', '01a2f515-3bb8-77c1-9461-63e67d45fd49', 'data');


--
-- Data for Name: topology_versions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.topology_versions VALUES
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}', '01a2f514-2eab-75d8-b46a-a1bc8ef5731c', 'admin', '2027-01-08 11:34:30.315786+00'),
	('01a2f514-2e96-75f8-9d32-3616cb20a60e', 2, 1, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11006"}, {"zone": "b", "address": "127.0.0.1:11007"}], "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-policy": "nonsense"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "0518f56e-ea46-5df5-ba85-6fd799dbea8f", "index": 0, "members": ["127.0.0.1:11006", "127.0.0.1:11007"]}}', '01a2f514-305d-7479-95e9-84225caeaf3a', 'admin', '2027-01-08 11:34:30.750603+00'),
	('01a2f514-3f02-74ec-9f56-20644a4f8f58', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11008"}, {"zone": "b", "address": "127.0.0.1:11009"}, {"zone": "c", "address": "127.0.0.1:11010"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 2, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "2f01e1c8-a28f-5d69-9b02-d2c8d844d32c", "index": 0, "members": ["127.0.0.1:11008", "127.0.0.1:11009", "127.0.0.1:11010"]}}', '01a2f514-3f11-7295-8f12-e2938f2269ce', 'admin', '2027-01-08 11:34:34.514343+00'),
	('01a2f514-4082-77ac-b531-19bf8f7799f2', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11011"}, {"zone": "b", "address": "127.0.0.1:11012"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}}', '{"mode": "replication", "shard": {"id": "a5041caf-a98c-53ca-81ac-128b8a10653e", "index": 0, "members": ["127.0.0.1:11011", "127.0.0.1:11012"]}}', '01a2f514-408c-7119-af6b-5bb7a373d8d5', 'admin', '2027-01-08 11:34:34.893033+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 1, NULL, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}], "shards": 3, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014"]}, "0-5460"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}', '01a2f514-bc2f-732a-b1e5-cb4aa3c86eb2', 'admin', '2027-01-08 11:35:06.543456+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 2, 1, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}], "shards": 3, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-5460"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-10921"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-16383"]]}', '01a2f514-c59a-7123-a506-347e892fd2eb', 'admin', '2027-01-08 11:35:08.955163+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 3, 2, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "a", "address": "127.0.0.1:11014"}, {"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "overrides": {"shards": [{"shard": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "replicas": 1}]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11014", "127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2f514-c830-72f6-9457-45f3e6c0c374', 'admin', '2027-01-08 11:35:09.618964+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 1, NULL, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2f514-d4bb-73b7-a961-ed25ddbb373a', 'admin', '2027-01-08 11:35:12.831605+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 2, 1, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2f515-15c7-7648-acbf-11f9a69cbe63', 'admin', '2027-01-08 11:35:29.48004+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 3, 2, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020"]}}', '01a2f515-198b-71aa-a1d7-137275e48009', 'admin', '2027-01-08 11:35:30.446577+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', 1, NULL, '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "quorum": null, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}', '01a2f515-1c17-75f1-b7d7-9237bf735043', 'admin', '2027-01-08 11:35:31.099101+00'),
	('01a2f514-d4ab-749d-83e8-21600892a13a', 4, 3, '{"tls": null, "mode": "replication", "nodes": [{"zone": "a", "address": "127.0.0.1:11019"}, {"zone": "b", "address": "127.0.0.1:11020"}, {"zone": "c", "address": "127.0.0.1:11021"}], "failover": {"mode": "auto", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 2, "settings": {"maxmemory": "64mb"}, "overrides": {"drained": ["127.0.0.1:11020"]}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": "sessions", "sentinel": null, "replication": "sessions"}}', '{"mode": "replication", "shard": {"id": "098c6757-6ff2-5542-acb3-b3fb71be0772", "index": 0, "members": ["127.0.0.1:11019", "127.0.0.1:11020", "127.0.0.1:11021"]}}', '01a2f515-3baa-714a-a9ce-fb87126d1dfe', 'admin', '2027-01-08 11:35:39.179258+00'),
	('01a2f515-1bfb-7204-ae30-a19379c8ade8', 2, 1, '{"tls": null, "mode": "sentinel", "nodes": [{"zone": "a", "address": "127.0.0.1:11022"}, {"zone": "b", "address": "127.0.0.1:11023"}], "quorum": null, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "replicas": 1, "settings": {"maxmemory-samples": "7"}, "placement": {"spread": ["zone", "host"], "strict": false}, "sentinels": [{"zone": "a", "address": "127.0.0.1:11024"}, {"zone": "b", "address": "127.0.0.1:11025"}, {"zone": "c", "address": "127.0.0.1:11026"}], "credentials": {"admin": null, "sentinel": null, "replication": null}, "master_name": "queue", "down_after_ms": 1000, "parallel_syncs": null, "failover_timeout_ms": null}', '{"mode": "sentinel", "shard": {"id": "c8ada8f9-ccd1-5d51-9503-23471b8e1675", "index": 0, "members": ["127.0.0.1:11022", "127.0.0.1:11023"]}, "sentinels": ["127.0.0.1:11024", "127.0.0.1:11025", "127.0.0.1:11026"]}', '01a2f515-3017-711b-9f1e-4e380cb140dd', 'admin', '2027-01-08 11:35:36.417948+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 4, 3, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2f515-3a31-752b-9567-8ea36c0f601a', 'admin', '2027-01-08 11:35:38.802143+00'),
	('01a2f514-bc0b-74e0-8ca7-a4db17b92865', 5, 4, '{"tls": null, "mode": "cluster", "nodes": [{"zone": "b", "address": "127.0.0.1:11015"}, {"zone": "c", "address": "127.0.0.1:11016"}, {"zone": "a", "address": "127.0.0.1:11017"}, {"zone": "b", "address": "127.0.0.1:11018"}], "shards": 4, "failover": {"mode": "shadow", "grace_seconds": 1, "cooldown_seconds": 600}, "settings": {}, "placement": {"spread": ["zone", "host"], "strict": false}, "credentials": {"admin": null, "sentinel": null, "replication": null}, "replicas_per_shard": 0}', '{"mode": "cluster", "shards": [[{"id": "c713c3dd-7fa1-5fc7-a2c8-e43cbb584d13", "index": 0, "members": ["127.0.0.1:11017"]}, "0-4095"], [{"id": "57039246-9639-509d-90f2-da03a543c08f", "index": 1, "members": ["127.0.0.1:11015"]}, "5461-9556,14300-14399"], [{"id": "a0de15c4-c55c-5832-895d-1519d88c140f", "index": 2, "members": ["127.0.0.1:11016"]}, "10922-14299,14400-15017"], [{"id": "e8f9f8d3-c236-586d-a597-531a1373582a", "index": 3, "members": ["127.0.0.1:11018"]}, "4096-5460,9557-10921,15018-16383"]]}', '01a2f515-43b8-7012-a4a6-32a8fa79de05', 'admin', '2027-01-08 11:35:41.240745+00');


--
-- Data for Name: webhooks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.webhooks VALUES
	('01a2f513-f352-7646-8a54-6c6935d40848', 'http://127.0.0.1:11002/reeve', '{topology.deleted}', NULL, NULL, '\x219df81c829e6bde8405da78', '\x15ce3cb8ac3e14a91b4a4a9ed238919a3b462d35150a83ef12f26fc07e88626afd9bf9791838ea7728caa17493ec344ed632d17627d483f799688655869f0bc0a1d9', NULL, NULL, NULL, true, NULL, NULL, '2027-01-08 11:34:30.089295+00', 'admin', '2027-01-08 11:34:15.124433+00'),
	('01a2f513-f364-702c-a600-37b10bc488c8', 'http://127.0.0.1:11002/reeve', '{finding.opened,finding.detected}', '{queue,legacy}', NULL, '\x82b8882e381b825a4f637b7b', '\x2a7367eb4dabe899d5f25b2c7974e7a529e6afbccdaaf67957bbd8b055e299024701657c0dfe34107ad493d01a4755da7767e15dab21afcf6eaa175f8e034e0793d0', NULL, NULL, NULL, true, NULL, NULL, '2027-01-08 11:35:04.174276+00', 'admin', '2027-01-08 11:34:15.141692+00'),
	('01a2f513-f35a-7389-8b6a-89ab82fb497d', 'http://127.0.0.1:11002/reeve', '{finding.detected,finding.resolved}', '{queue,legacy}', NULL, '\x8c599f3901b545aed517eb5b', '\xf63ee745779063059df35001d1b7c29e1136d40720caa01ddd18f1359d86e237b45f615e673eb6a23bfffd748876167704d74dc1be65830d5e033fa00ec0566261b6', NULL, NULL, NULL, true, NULL, NULL, '2027-01-08 11:35:05.098317+00', 'admin', '2027-01-08 11:34:15.132636+00');


--
-- Name: deliveries_position_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.deliveries_position_seq', 4, true);


--
-- Name: event_ids; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.event_ids', 383, true);


--
-- Name: _sqlx_migrations _sqlx_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public._sqlx_migrations
    ADD CONSTRAINT _sqlx_migrations_pkey PRIMARY KEY (version);


--
-- Name: ambiguous_names ambiguous_names_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ambiguous_names
    ADD CONSTRAINT ambiguous_names_pkey PRIMARY KEY (topology_id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: automatic_failover automatic_failover_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.automatic_failover
    ADD CONSTRAINT automatic_failover_pkey PRIMARY KEY (topology_id);


--
-- Name: automation automation_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.automation
    ADD CONSTRAINT automation_pkey PRIMARY KEY (single);


--
-- Name: credentials credentials_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.credentials
    ADD CONSTRAINT credentials_pkey PRIMARY KEY (name);


--
-- Name: decisions decisions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.decisions
    ADD CONSTRAINT decisions_pkey PRIMARY KEY (id);


--
-- Name: deleted_events deleted_events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deleted_events
    ADD CONSTRAINT deleted_events_pkey PRIMARY KEY (topology, of_incidents);


--
-- Name: deliveries deliveries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);


--
-- Name: drills drills_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drills
    ADD CONSTRAINT drills_pkey PRIMARY KEY (plan_id);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);


--
-- Name: findings findings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.findings
    ADD CONSTRAINT findings_pkey PRIMARY KEY (id);


--
-- Name: former_topologies former_topologies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.former_topologies
    ADD CONSTRAINT former_topologies_pkey PRIMARY KEY (node_id);


--
-- Name: history history_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.history
    ADD CONSTRAINT history_pkey PRIMARY KEY (topology_id, step_seconds, begins_at);


--
-- Name: idempotency_keys idempotency_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (token_id, key);


--
-- Name: installation installation_is_current_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installation
    ADD CONSTRAINT installation_is_current_key UNIQUE (is_current);


--
-- Name: installation installation_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installation
    ADD CONSTRAINT installation_pkey PRIMARY KEY (id);


--
-- Name: instances instances_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.instances
    ADD CONSTRAINT instances_pkey PRIMARY KEY (id);


--
-- Name: leases leases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (topology_id);


--
-- Name: marks marks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (topology_id, node, key);


--
-- Name: mutes mutes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mutes
    ADD CONSTRAINT mutes_pkey PRIMARY KEY (topology_id, rule, subject);


--
-- Name: newer_migrations newer_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.newer_migrations
    ADD CONSTRAINT newer_migrations_pkey PRIMARY KEY (version);


--
-- Name: node_tls node_tls_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.node_tls
    ADD CONSTRAINT node_tls_pkey PRIMARY KEY (node_id);


--
-- Name: nodes nodes_address_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_address_key UNIQUE (address);


--
-- Name: nodes nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (id);


--
-- Name: observations observations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.observations
    ADD CONSTRAINT observations_pkey PRIMARY KEY (topology_id, at);


--
-- Name: plan_proposers plan_proposers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_proposers
    ADD CONSTRAINT plan_proposers_pkey PRIMARY KEY (plan_id);


--
-- Name: plan_shapes plan_shapes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_shapes
    ADD CONSTRAINT plan_shapes_pkey PRIMARY KEY (plan_id);


--
-- Name: plan_waits plan_waits_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_waits
    ADD CONSTRAINT plan_waits_pkey PRIMARY KEY (plan_id);


--
-- Name: plans plans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (id);


--
-- Name: rollouts rollouts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (id);


--
-- Name: rules rules_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rules
    ADD CONSTRAINT rules_pkey PRIMARY KEY (rule);


--
-- Name: sealing_key sealing_key_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sealing_key
    ADD CONSTRAINT sealing_key_pkey PRIMARY KEY (is_current);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (digest);


--
-- Name: steps steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steps
    ADD CONSTRAINT steps_pkey PRIMARY KEY (plan_id, key);


--
-- Name: stream_tickets stream_tickets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.stream_tickets
    ADD CONSTRAINT stream_tickets_pkey PRIMARY KEY (digest);


--
-- Name: testimonies testimonies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.testimonies
    ADD CONSTRAINT testimonies_pkey PRIMARY KEY (topology_id, node, instance);


--
-- Name: tokens tokens_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_digest_key UNIQUE (digest);


--
-- Name: tokens tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_pkey PRIMARY KEY (id);


--
-- Name: topologies topologies_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topologies
    ADD CONSTRAINT topologies_name_key UNIQUE (name);


--
-- Name: topologies topologies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topologies
    ADD CONSTRAINT topologies_pkey PRIMARY KEY (id);


--
-- Name: topology_nodes topology_nodes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_pkey PRIMARY KEY (topology_id, node_id);


--
-- Name: topology_versions topology_versions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_versions
    ADD CONSTRAINT topology_versions_pkey PRIMARY KEY (topology_id, version);


--
-- Name: webhooks webhooks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.webhooks
    ADD CONSTRAINT webhooks_pkey PRIMARY KEY (id);


--
-- Name: audit_by_plan; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_plan ON public.audit USING btree (plan_id, at, id) WHERE (plan_id IS NOT NULL);


--
-- Name: audit_by_token; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_token ON public.audit USING btree (token, at, id);


--
-- Name: audit_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_topology ON public.audit USING btree (topology_id, at, id);


--
-- Name: audit_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_page ON public.audit USING btree (at, id);


--
-- Name: decisions_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX decisions_by_time ON public.decisions USING btree (at);


--
-- Name: decisions_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX decisions_by_topology ON public.decisions USING btree (topology_id, id);


--
-- Name: deliveries_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_by_age ON public.deliveries USING btree (created_at);


--
-- Name: deliveries_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_due ON public.deliveries USING btree (webhook_id, next_attempt_at, "position") WHERE (state = 'pending'::text);


--
-- Name: deliveries_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_page ON public.deliveries USING btree (webhook_id, "position" DESC);


--
-- Name: deliveries_that_wait; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_that_wait ON public.deliveries USING btree (event_id) WHERE (state = 'pending'::text);


--
-- Name: drills_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX drills_by_time ON public.drills USING btree (began_at);


--
-- Name: drills_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX drills_by_topology ON public.drills USING btree (topology_id, plan_id);


--
-- Name: events_by_plan; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_plan ON public.events USING btree (plan_id, id);


--
-- Name: events_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_topology ON public.events USING btree (topology, id);


--
-- Name: events_by_topology_and_type; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_topology_and_type ON public.events USING btree (topology, type, id);


--
-- Name: events_by_type; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_by_type ON public.events USING btree (type, id);


--
-- Name: events_of_failovers; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX events_of_failovers ON public.events USING btree (topology_id, id DESC) WHERE (type ~~ 'failover.%'::text);


--
-- Name: findings_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_by_end ON public.findings USING btree (closed_at) WHERE (closed_at IS NOT NULL);


--
-- Name: findings_fleet_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_fleet_page ON public.findings USING btree (((closed_at IS NOT NULL)), id DESC);


--
-- Name: findings_open_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX findings_open_key ON public.findings USING btree (topology_id, rule, subject) WHERE (closed_at IS NULL);


--
-- Name: findings_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX findings_page ON public.findings USING btree (topology_id, ((closed_at IS NOT NULL)), id DESC);


--
-- Name: history_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX history_by_age ON public.history USING btree (step_seconds, begins_at);


--
-- Name: idempotency_keys_by_age; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idempotency_keys_by_age ON public.idempotency_keys USING btree (created_at);


--
-- Name: plans_active_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX plans_active_key ON public.plans USING btree (topology_id) WHERE ((state = ANY (ARRAY['queued'::text, 'running'::text, 'paused'::text])) AND (displaces IS NULL));


--
-- Name: plans_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_end ON public.plans USING btree (finished_at);


--
-- Name: plans_by_kind; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_kind ON public.plans USING btree (((intent ->> 'kind'::text)), id);


--
-- Name: plans_by_name; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_name ON public.plans USING btree (topology, id);


--
-- Name: plans_by_state; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_state ON public.plans USING btree (state, id);


--
-- Name: plans_by_topology; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_by_topology ON public.plans USING btree (topology_id, id);


--
-- Name: plans_displacing_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX plans_displacing_key ON public.plans USING btree (topology_id) WHERE ((state = ANY (ARRAY['queued'::text, 'running'::text, 'paused'::text])) AND (displaces IS NOT NULL));


--
-- Name: plans_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX plans_page ON public.plans USING btree (id DESC);


--
-- Name: rollouts_at_work; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rollouts_at_work ON public.rollouts USING btree (id) WHERE (finished_at IS NULL);


--
-- Name: rollouts_by_end; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX rollouts_by_end ON public.rollouts USING btree (finished_at);


--
-- Name: steps_page; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX steps_page ON public.steps USING btree (plan_id, "position");


--
-- Name: topology_nodes_data_key; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX topology_nodes_data_key ON public.topology_nodes USING btree (node_id) WHERE (kind = 'data'::text);


--
-- Name: topologies free_nodes; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER free_nodes BEFORE DELETE ON public.topologies FOR EACH ROW EXECUTE FUNCTION public.free_nodes();


--
-- Name: topology_nodes note_former_topology; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_former_topology AFTER DELETE ON public.topology_nodes FOR EACH ROW WHEN ((old.kind = 'data'::text)) EXECUTE FUNCTION public.note_former_topology();


--
-- Name: ambiguous_names ambiguous_names_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ambiguous_names
    ADD CONSTRAINT ambiguous_names_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: automatic_failover automatic_failover_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.automatic_failover
    ADD CONSTRAINT automatic_failover_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: drills drills_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.drills
    ADD CONSTRAINT drills_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: findings findings_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.findings
    ADD CONSTRAINT findings_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: history history_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.history
    ADD CONSTRAINT history_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: idempotency_keys idempotency_keys_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: leases leases_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: mutes mutes_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.mutes
    ADD CONSTRAINT mutes_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: node_tls node_tls_node_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.node_tls
    ADD CONSTRAINT node_tls_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.nodes(id) ON DELETE CASCADE;


--
-- Name: observations observations_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.observations
    ADD CONSTRAINT observations_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: plan_proposers plan_proposers_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_proposers
    ADD CONSTRAINT plan_proposers_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: plan_shapes plan_shapes_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_shapes
    ADD CONSTRAINT plan_shapes_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: plan_waits plan_waits_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_waits
    ADD CONSTRAINT plan_waits_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: sessions sessions_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: steps steps_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steps
    ADD CONSTRAINT steps_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: stream_tickets stream_tickets_token_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.stream_tickets
    ADD CONSTRAINT stream_tickets_token_id_fkey FOREIGN KEY (token_id) REFERENCES public.tokens(id) ON DELETE CASCADE;


--
-- Name: testimonies testimonies_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.testimonies
    ADD CONSTRAINT testimonies_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: topology_nodes topology_nodes_node_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.nodes(id);


--
-- Name: topology_nodes topology_nodes_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_nodes
    ADD CONSTRAINT topology_nodes_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- Name: topology_versions topology_versions_topology_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.topology_versions
    ADD CONSTRAINT topology_versions_topology_id_fkey FOREIGN KEY (topology_id) REFERENCES public.topologies(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


