FROM python:3.15-slim
RUN apt-get update && apt-get install -y --no-install-recommends curl && pip install pytest==9.2.0
