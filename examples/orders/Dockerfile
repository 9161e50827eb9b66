FROM python:3.11-slim
RUN apt-get update && apt-get install -y --no-install-recommends curl && pip install pytest==8.3.5
